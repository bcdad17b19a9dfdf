package dev.orrery.algorithms.dynamo.ring;

import dev.orrery.algorithms.dynamo.ring.View.Member;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The administrator of the cluster, with the history of its membership. Servers are added and removed explicitly (DeCandia et al., §4.8.1): a
 * server that is merely down stays a member, and only the administrator creates views.
 */
public final class Administrator {
    private final int leastMembers;
    private final List<View> views = new ArrayList<>();
    private final Map<NodeId, Integer> disks = new TreeMap<>();
    private final Map<NodeId, Integer> announced = new TreeMap<>();
    private final Map<Long, Long> issued = new TreeMap<>();

    /**
     * Creates a cluster.
     *
     * @param leastMembers the minimum number of members; removals below it are refused
     */
    public Administrator(List<NodeId> servers, int leastMembers) {
        this.leastMembers = leastMembers;
        change(servers.stream().map(server -> new Member(server, 1)).toList());
    }

    /** All views so far, in order; at least one. */
    public List<View> views() {
        return List.copyOf(views);
    }

    /** Returns all views, and records that a server is responsible for spreading them. */
    public List<View> announceTo(NodeId server) {
        announced.put(server, views.size());
        return views();
    }

    /** Returns the latest epoch that was announced to a server, and at least the first. */
    public long announcedEpoch(NodeId server) {
        return announced.getOrDefault(server, 1);
    }

    /** Returns the epoch of the latest view. */
    public long epoch() {
        return views.size();
    }

    /** Returns the time in nanoseconds at which a view was issued, which is now if no server has asked before. */
    public long issuedAt(View view, long now) {
        return Math.min(now, issued.computeIfAbsent(view.epoch(), first -> now));
    }

    /** The current members. */
    public List<NodeId> members() {
        return latest().stream().map(Member::node).toList();
    }

    /** Returns the number for the empty disk of a server, from 1. A server that crashes before it is {@link #installed} gets the same one again. */
    public int nextDisk(NodeId server) {
        return disks.getOrDefault(server, 0) + 1;
    }

    /** Registers a disk whose number is durable. If the server had another one, it has lost its data, and the new one is a member in a new view. */
    public void installed(NodeId server, int disk) {
        if (disk != nextDisk(server)) {
            return;
        }
        disks.put(server, disk);
        if (disk > 1 && members().contains(server)) {
            List<Member> next = others(server);
            next.add(new Member(server, disk));
            change(next);
        }
    }

    /** Adds an installed server; does nothing if it is a member. */
    public void add(NodeId server) {
        if (!members().contains(server)) {
            List<Member> next = others(server);
            next.add(new Member(server, disks.getOrDefault(server, 1)));
            change(next);
        }
    }

    /** Removes a server, and returns whether that is possible. */
    public boolean remove(NodeId server) {
        List<Member> next = others(server);
        if (next.size() < leastMembers) {
            return false;
        }
        if (next.size() < latest().size()) {
            change(next);
        }
        return true;
    }

    private List<Member> latest() {
        return views.get(views.size() - 1).members();
    }

    private List<Member> others(NodeId server) {
        List<Member> others = new ArrayList<>(latest());
        others.removeIf(member -> member.node().equals(server));
        return others;
    }

    private void change(List<Member> members) {
        views.add(new View(
                views.size() + 1L,
                members.stream().sorted(Comparator.comparing(Member::node)).toList()));
    }
}
