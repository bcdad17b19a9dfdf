package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.BoundedLoads;
import dev.orrery.algorithms.hashing.HashSpace;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.ReplicatedPlacement;
import dev.orrery.algorithms.hashing.Spillover;
import dev.orrery.reports.keys.KeyCounts;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The node of each key under a placement, and the load that follows from it. */
final class Assignment {
    /** The number of keys that give the fraction of moved keys with a standard error below 0.2 percentage points. */
    static final int SAMPLE = 100_000;

    private final Subject subject;
    private final Placement placement;
    private final long[] hashes;
    private final int[] owners;
    private final Usage usage;

    /** The parts from which the loads are computed; null if the keys are counted. */
    private final @Nullable HashSpace space;

    /** The nodes of each key in turn; null until they are needed. */
    private int @Nullable [] replicas;

    /**
     * The keys that are placed.
     *
     * @param isGenerated whether the keys only stand for the hash space
     */
    record Subject(KeyCounts keys, boolean isGenerated, Replication replication) {}

    /** The keys, requests and bytes on each node. */
    record Usage(Members nodes, Load keys, Load requests, Load bytes) {}

    Assignment(Subject subject, Placement placement) {
        this(subject, placement, subject.keys.hashes(placement::hash));
    }

    private Assignment(Subject subject, Placement placement, long[] hashes) {
        this(subject, placement, hashes, placement.locateAll(hashes), true);
    }

    /** @param followsPlacement whether each owner is the one that the placement chooses */
    private Assignment(Subject subject, Placement placement, long[] hashes, int[] owners, boolean followsPlacement) {
        this.subject = subject;
        this.placement = placement;
        this.hashes = hashes;
        this.owners = owners;

        Members nodes = placement.members();
        long[] distinct = new long[nodes.size()];
        long[] requests = new long[nodes.size()];
        long[] bytes = new long[nodes.size()];
        for (int key = 0; key < owners.length; key++) {
            distinct[owners[key]]++;
            requests[owners[key]] += subject.keys.requests(key);
            bytes[owners[key]] += subject.keys.bytes(key);
        }
        HashSpace parts = subject.isGenerated && followsPlacement
                ? HashSpace.of(placement).orElse(null)
                : null;
        Load exact = parts == null ? null : exactLoad(parts, new Replication(1, false));
        // A weak hash function reaches only a part of the hash space.
        boolean fits = exact != null
                && IntStream.range(0, distinct.length)
                        .allMatch(node ->
                                Math.abs(distinct[node] - exact.on(node)) <= 6 * Math.sqrt(exact.on(node) + 1.0));
        space = fits ? parts : null;
        Load keys = exact != null && fits ? exact : new Load(nodes, distinct);
        usage = new Usage(nodes, keys, subject.isGenerated ? keys : new Load(nodes, requests), new Load(nodes, bytes));
    }

    /** Returns the expected number of keys on each node. */
    private Load exactLoad(HashSpace parts, Replication replication) {
        double[] amounts = new double[nodes().size()];
        for (int part = 0; part < parts.size(); part++) {
            for (Member node : replication.nodes(placement, parts.hash(part))) {
                amounts[nodes().indexOf(node.name())] += owners.length * (parts.end(part) - parts.end(part - 1));
            }
        }
        return new Load(nodes(), amounts);
    }

    /** Returns whether the loads are the shares of the hash space, which no choice of keys affects. */
    boolean isExact() {
        return space != null;
    }

    /** Places the same keys with another placement and hash function. */
    Assignment rehashed(Placement other, ToLongFunction<byte[]> function) {
        return new Assignment(subject, other, subject.keys.hashes(function));
    }

    /** Places the same keys with another placement, which must have the same hash function. */
    Assignment under(Placement other) {
        return new Assignment(subject, other, hashes);
    }

    /**
     * Places the keys after some nodes have failed. If that moves none of the first {@value #SAMPLE} keys between the remaining
     * nodes, the algorithm is taken to be consistent, and only the keys of the failed nodes are placed again.
     */
    Assignment afterFailure(Placement remaining) {
        Assignment sample = limitedTo(SAMPLE);
        if (size() <= SAMPLE
                || remaining instanceof BoundedLoads
                || remaining.members().size() < replication().count()
                || Movement.ofOwners(sample, sample.under(remaining)).needless() > 0) {
            return under(remaining);
        }
        int[] sameNode = indicesIn(remaining.members());
        int[] next = Arrays.stream(replicas()).map(node -> sameNode[node]).toArray();
        int count = next.length / size();
        for (int replica = 0; replica < next.length; replica++) {
            if (next[replica] < 0) {
                int place = replica - replica % count;
                for (Member node : replication().nodes(remaining, hashes[replica / count])) {
                    next[place++] = remaining.members().indexOf(node.name());
                }
            }
        }
        int[] first = IntStream.range(0, size()).map(key -> next[key * count]).toArray();
        Assignment after = new Assignment(subject, remaining, hashes, first, true);
        after.replicas = next;
        return after;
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
        return new Assignment(subject, remaining, hashes, next, false);
    }

    /** Returns the index of each node among other nodes; negative for a node that is not among them. */
    int[] indicesIn(Members others) {
        return nodes().list().stream()
                .mapToInt(node -> others.indexOf(node.name()))
                .toArray();
    }

    /** Returns the assignment of the first keys only. */
    Assignment limitedTo(int count) {
        if (count >= hashes.length) {
            return this;
        }
        long[] first = Arrays.copyOf(hashes, count);
        // With bounded loads, the node of a key depends on the number of keys.
        int[] same = placement instanceof BoundedLoads ? placement.locateAll(first) : Arrays.copyOf(owners, count);
        return new Assignment(subject, placement, first, same, true);
    }

    KeyCounts keys() {
        return subject.keys;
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

    int[] owners() {
        return owners;
    }

    Replication replication() {
        return subject.replication;
    }

    /** Returns the indices of the nodes of each key in turn. Each key has the same number of them. */
    int[] replicas() {
        if (replicas == null) {
            replicas = !hasReplicas()
                    ? owners
                    : Arrays.stream(hashes)
                            .mapToObj(hash -> subject.replication.nodes(placement, hash))
                            .flatMap(List::stream)
                            .mapToInt(node -> nodes().indexOf(node.name()))
                            .toArray();
        }
        return replicas;
    }

    boolean hasReplicas() {
        return subject.replication.count() > 1 && placement instanceof ReplicatedPlacement;
    }

    /** Returns the loads that the keys and the placement provide, by name. */
    Map<String, Load> loads() {
        Map<String, Load> loads = new LinkedHashMap<>();
        loads.put(LoadLimit.KEYS, usage.keys());
        if (!subject.isGenerated) {
            loads.put(LoadLimit.REQUESTS, usage.requests());
        }
        if (usage.bytes().total() > 0) {
            loads.put("bytes", usage.bytes());
        }
        if (hasReplicas()) {
            loads.put(LoadLimit.REPLICAS, replicaLoad());
        }
        return loads;
    }

    /** Counts the replicas on each node, including the first replica of each key. */
    Load replicaLoad() {
        if (space != null) {
            return exactLoad(space, subject.replication);
        }
        long[] counts = new long[nodes().size()];
        for (int node : replicas()) {
            counts[node]++;
        }
        return new Load(nodes(), counts);
    }
}
