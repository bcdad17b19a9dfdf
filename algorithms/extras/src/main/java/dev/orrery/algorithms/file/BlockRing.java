package dev.orrery.algorithms.file;

import dev.orrery.algorithms.hashing.Arc;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Ring;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The hash ring of one {@link View}: which servers store a block. */
public final class BlockRing {
    private final View view;
    private final int copies;
    private final boolean acrossZones;
    private final Ring ring;
    private final Map<String, NodeId> byName = new TreeMap<>();
    /** By point of the ring, the owners of its blocks; null until they are needed. */
    private final List<@Nullable List<NodeId>> owners;

    /** @param zones returns the zone of a server, empty if it is in none */
    public BlockRing(View view, FileOptions options, Function<NodeId, String> zones) {
        this.view = view;
        this.copies = options.copies();
        this.acrossZones = options.acrossZones();
        List<Member> members = new ArrayList<>();
        for (NodeId server : view.members()) {
            byName.put(server.name(), server);
            members.add(new Member(server.name(), 1, zones.apply(server)));
        }
        ring = Ring.of(Members.of(view.epoch(), members), options.vnodes());
        owners = new ArrayList<>(Collections.nCopies(ring.points(), null));
    }

    /** Returns the view. */
    public View view() {
        return view;
    }

    /** Returns the servers that should store a block, the first on the ring first. */
    public List<NodeId> owners(BlockId id) {
        int point = ring.pointAt(id.hash());
        List<NodeId> known = owners.get(point);
        if (known == null) {
            known = List.copyOf(first(id.hash(), copies));
            owners.set(point, known);
        }
        return known;
    }

    /** Returns for each member the fraction of the hash space of which it stores a replica. */
    public Map<NodeId, Double> ownership() {
        Map<NodeId, Double> ownership = new TreeMap<>();
        view.members().forEach(member -> ownership.put(member, 0.0));
        for (Arc arc : ring.arcs()) {
            first(arc.to(), copies).forEach(owner -> ownership.merge(owner, arc.share(), Double::sum));
        }
        return ownership;
    }

    /** Returns the number of servers that may have a block: the members, and those that are leaving. */
    int candidates() {
        return view.members().size() + view.leaving().size();
    }

    /**
     * Returns one of the servers that may have a block.
     *
     * @param rank 0 for the likeliest; less than {@link #candidates}
     */
    NodeId candidate(BlockId id, int rank) {
        int members = view.members().size();
        if (rank >= members) {
            return view.leaving().get(rank - members);
        }
        return (rank < copies ? owners(id) : first(id.hash(), rank + 1)).get(rank);
    }

    private List<NodeId> first(long hash, int count) {
        List<Member> members = acrossZones ? ring.replicasAcrossZones(hash, count) : ring.replicas(hash, count);
        List<NodeId> nodes = new ArrayList<>(members.size());
        for (Member member : members) {
            NodeId node = byName.get(member.name());
            if (node != null) {
                nodes.add(node);
            }
        }
        return nodes;
    }
}
