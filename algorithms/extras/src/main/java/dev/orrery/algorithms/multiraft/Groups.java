package dev.orrery.algorithms.multiraft;

import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The division of servers into Raft groups, which are numbered from 0. */
public final class Groups {
    private final List<List<NodeId>> all = new ArrayList<>();
    private final Map<NodeId, List<NodeId>> byMember = new TreeMap<>();

    /**
     * Divides servers into groups that share none.
     *
     * @param size minimum number of servers of each group; those that are left over join the first groups
     */
    public Groups(List<NodeId> servers, int size) {
        int count = Math.max(1, servers.size() / size);
        int first = 0;
        for (int group = 0; group < count; group++) {
            int end = first + servers.size() / count + (group < servers.size() % count ? 1 : 0);
            List<NodeId> members = List.copyOf(servers.subList(first, end));
            all.add(members);
            members.forEach(member -> byMember.put(member, members));
            first = end;
        }
    }

    /**
     * Creates groups that may share servers, and are spread evenly over them.
     *
     * @param count number of groups
     */
    public Groups(List<NodeId> servers, int size, int count) {
        for (int group = 0; group < count; group++) {
            int first = count < servers.size() ? group * servers.size() / count : group;
            List<NodeId> members = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                members.add(servers.get((first + i) % servers.size()));
            }
            all.add(List.copyOf(members));
        }
    }

    /** Returns the numbers of the groups of a server. */
    public List<Integer> on(NodeId server) {
        return IntStream.range(0, all.size())
                .filter(group -> all.get(group).contains(server))
                .boxed()
                .toList();
    }

    /** Returns whether any server is in several groups, so that all messages must name theirs. */
    public boolean overlap() {
        return all.stream().flatMap(List::stream).distinct().count()
                < all.stream().mapToInt(List::size).sum();
    }

    /** Returns the members of each group. */
    public List<List<NodeId>> all() {
        return List.copyOf(all);
    }

    /** Returns a node for each group, with its number and a name of its own, by which keys are divided. */
    public List<NodeId> names() {
        List<NodeId> names = new ArrayList<>();
        Set<String> taken = new TreeSet<>();
        for (List<NodeId> group : all) {
            String first = group.get(0).name();
            names.add(new NodeId(names.size(), taken.add(first) ? first : first + "/" + names.size()));
        }
        return names;
    }

    /** Returns the members of a group. */
    public List<NodeId> members(int group) {
        return all.get(group);
    }

    /** Returns the members of the only group of a server; a client stands for itself. */
    public List<NodeId> members(NodeId member) {
        List<NodeId> members = byMember.get(member);
        return members == null ? List.of(member) : members;
    }

    /** Returns the first server of a server's group, by whose name a group is called; a client stands for itself. */
    public NodeId of(NodeId node) {
        return members(node).get(0);
    }
}
