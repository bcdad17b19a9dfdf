package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.BoundedLoads;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.ReplicatedPlacement;
import dev.orrery.algorithms.hashing.Spillover;
import dev.orrery.scenarios.keys.KeyCounts;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The node of each key under a placement, and the load that follows from it. */
final class Assignment {
    /** The number of keys that give the fraction of moved keys with a standard error below 0.2 percentage points. */
    static final int SAMPLE = 100_000;

    private final KeyCounts keys;
    private final Placement placement;
    private final long[] hashes;
    private final int[] owners;
    private final Usage usage;

    /** The keys, requests and bytes on each node. */
    record Usage(Members nodes, Load keys, Load requests, Load bytes) {}

    Assignment(KeyCounts keys, Placement placement) {
        this(keys, placement, placement::hash);
    }

    /** Uses another hash function than the placement's. */
    Assignment(KeyCounts keys, Placement placement, ToLongFunction<byte[]> function) {
        this(keys, placement, keys.hashes(function));
    }

    private Assignment(KeyCounts keys, Placement placement, long[] hashes) {
        this(keys, placement, hashes, placement.locateAll(hashes));
    }

    private Assignment(KeyCounts keys, Placement placement, long[] hashes, int[] owners) {
        this.keys = keys;
        this.placement = placement;
        this.hashes = hashes;
        this.owners = owners;
        Members nodes = placement.members();
        long[] distinct = new long[nodes.size()];
        long[] requests = new long[nodes.size()];
        long[] bytes = new long[nodes.size()];
        for (int key = 0; key < owners.length; key++) {
            distinct[owners[key]]++;
            requests[owners[key]] += keys.requests(key);
            bytes[owners[key]] += keys.bytes(key);
        }
        usage = new Usage(nodes, new Load(nodes, distinct), new Load(nodes, requests), new Load(nodes, bytes));
    }

    /** Places the same keys with another placement, which must have the same hash function. */
    Assignment under(Placement other) {
        return new Assignment(keys, other, hashes);
    }

    /**
     * Places the keys after some nodes have failed. If that moves none of the first {@value #SAMPLE} keys between the remaining
     * nodes, the algorithm is taken to be consistent, and only the keys of the failed nodes are placed again.
     */
    Assignment afterFailure(Placement remaining) {
        Assignment sample = limitedTo(SAMPLE);
        if (size() <= SAMPLE
                || remaining instanceof BoundedLoads
                || new Movement(sample, sample.under(remaining)).needless() > 0) {
            return under(remaining);
        }
        int[] sameNode = indicesIn(remaining.members());
        int[] next = new int[owners.length];
        for (int key = 0; key < next.length; key++) {
            int kept = sameNode[owners[key]];
            next[key] = kept >= 0 ? kept : remaining.locate(hashes[key]);
        }
        return new Assignment(keys, remaining, hashes, next);
    }

    /** Places the keys of a server that refuses connections, but that stays on HAProxy's ring because it has no health check. */
    Assignment afterRedispatch(String failed) {
        Placement remaining = placement.failing(List.of(failed));
        int[] next = new int[owners.length];
        Arrays.setAll(
                next,
                key -> remaining
                        .members()
                        .indexOf(Spillover.first(
                                        placement,
                                        hashes[key],
                                        node -> !node.name().equals(failed))
                                .name()));
        return new Assignment(keys, remaining, hashes, next);
    }

    /** Returns the index of each node among other nodes; negative for a node that is not among them. */
    int[] indicesIn(Members others) {
        return nodes().list().stream()
                .mapToInt(node -> others.indexOf(node.name()))
                .toArray();
    }

    /** Returns the assignment of the first keys only. */
    Assignment limitedTo(int count) {
        return count >= hashes.length ? this : new Assignment(keys, placement, Arrays.copyOf(hashes, count));
    }

    KeyCounts keys() {
        return keys;
    }

    Placement placement() {
        return placement;
    }

    Members nodes() {
        return placement.members();
    }

    Usage usage() {
        return usage;
    }

    /** Returns the number of keys that are assigned. */
    int size() {
        return owners.length;
    }

    /** Returns the index of a key's node. */
    int owner(int key) {
        return owners[key];
    }

    /** Returns the loads that the keys and the placement provide, by name. */
    Map<String, Load> loads(int replicas, boolean acrossZones) {
        Map<String, Load> loads = new LinkedHashMap<>();
        loads.put("keys", usage.keys());
        loads.put("requests", usage.requests());
        if (usage.bytes().total() > 0) {
            loads.put("bytes", usage.bytes());
        }
        if (replicas > 1 && placement instanceof ReplicatedPlacement replicated) {
            loads.put("replicas", replicas(replicated, replicas, acrossZones));
        }
        return loads;
    }

    /** Counts the replicas on each node, including the first replica of each key. */
    private Load replicas(ReplicatedPlacement replicated, int count, boolean acrossZones) {
        long[] replicas = new long[nodes().size()];
        for (long hash : hashes) {
            for (Member node :
                    acrossZones ? replicated.replicasAcrossZones(hash, count) : replicated.replicas(hash, count)) {
                replicas[nodes().indexOf(node.name())]++;
            }
        }
        return new Load(nodes(), replicas);
    }
}
