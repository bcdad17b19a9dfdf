package dev.orrery.sim.check.transaction.registers;

import dev.orrery.sim.check.transaction.dependency.Dependency;
import dev.orrery.sim.check.transaction.dependency.DependencyGraph;
import dev.orrery.sim.check.transaction.dependency.SegmentTree;
import dev.orrery.sim.check.transaction.inference.TransactionNodes;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.collection.IntArrays;
import java.util.Arrays;

/**
 * Infers the order of a register's versions from real time: if a transaction that read or wrote one version completed before another
 * one that read or wrote a different version was invoked, then the first version is the earlier one.
 *
 * <p>At strong snapshot isolation and above no other order is possible: otherwise the second transaction would have used a version
 * that was replaced before it began. So this assumes nothing about the store, but holds only for these levels.
 */
final class RealTimeVersions {
    private static final int NONE = WriteIndex.NONE;
    private static final int NEVER = Integer.MAX_VALUE;

    private final TransactionLog log;
    private final WriteIndex writes;
    private final TransactionNodes nodes;

    /** By version: the earliest completion of a transaction that left the key with this value. */
    private final int[] establishedAt;

    /** By version: the latest invocation of a transaction that wrote it or first read the key with this value. */
    private final int[] lastUsedAt;

    /** By version: its place in the sequence of its key. */
    private final int[] placeOf;

    /** By key: its versions in the order of {@link #lastUsedAt}. */
    private final int[][] versionsOf;

    RealTimeVersions(TransactionLog log, WriteIndex writes, TransactionNodes nodes) {
        this.log = log;
        this.writes = writes;
        this.nodes = nodes;
        establishedAt = IntArrays.filled(log.micros(), NEVER);
        lastUsedAt = new int[log.micros()];
        placeOf = IntArrays.filled(log.micros(), NONE);
        versionsOf = new int[log.keys()][];
    }

    void addTo(DependencyGraph.Builder graph) {
        int[] counts = new int[log.keys()];
        for (int micro = 0; micro < log.micros(); micro++) {
            if (isVersion(micro)) {
                counts[log.keyOf(micro)]++;
                lastUsedAt[micro] = log.invokedAt(log.transactionOf(micro));
                established(micro, log.transactionOf(micro));
            }
        }
        int[] writtenBy = writtenBy();
        for (int micro = 0; micro < log.micros(); micro++) {
            int version = version(micro);
            if (version != NONE) {
                int reader = log.transactionOf(micro);
                lastUsedAt[version] = Math.max(lastUsedAt[version], log.invokedAt(reader));
                if (writtenBy[micro] == NONE) {
                    established(version, reader);
                }
            }
        }
        SegmentTree[] trees = trees(counts, graph);
        for (int micro = 0; micro < log.micros(); micro++) {
            if (isVersion(micro)) {
                precede(trees[log.keyOf(micro)], micro, nodes.ofMicro(micro), NONE, Dependency.WW_BY_TIME);
            }
            int version = version(micro);
            if (version != NONE) {
                precede(
                        trees[log.keyOf(micro)],
                        version,
                        nodes.ofMicro(micro),
                        writtenBy[micro],
                        Dependency.RW_BY_TIME);
            }
        }
    }

    private void established(int version, int transaction) {
        if (log.isCommitted(transaction)) {
            establishedAt[version] = Math.min(establishedAt[version], log.completedAt(transaction));
        }
    }

    /** Returns whether this write created a version that other transactions may have read. */
    private boolean isVersion(int micro) {
        return writes.isVersion(micro) && nodes.ofMicro(micro) != TransactionNodes.NONE;
    }

    /** Returns the version that the first read of a key in a transaction returned, or {@link WriteIndex#NONE}. */
    private int version(int micro) {
        if (!writes.isFirstRead(micro)) {
            return NONE;
        }
        int write = writes.write(log.keyOf(micro), log.value(micro));
        return write != NONE && isVersion(write) && log.transactionOf(write) != log.transactionOf(micro) ? write : NONE;
    }

    /** Returns by first read the last write of its transaction to the same key, or {@link WriteIndex#NONE}. */
    private int[] writtenBy() {
        int[] writtenBy = IntArrays.filled(log.micros(), NONE);
        for (int micro = 0; micro < log.micros(); micro++) {
            if (log.kind(micro) == Kind.WRITE && writes.isLastWrite(micro) && writes.basisOf(micro) != NONE) {
                writtenBy[writes.basisOf(micro)] = micro;
            }
        }
        return writtenBy;
    }

    private SegmentTree[] trees(int[] counts, DependencyGraph.Builder graph) {
        long[][] sorted = new long[log.keys()][];
        for (int key = 0; key < log.keys(); key++) {
            sorted[key] = new long[counts[key]];
        }
        int[] filled = new int[log.keys()];
        for (int micro = 0; micro < log.micros(); micro++) {
            if (isVersion(micro)) {
                int key = log.keyOf(micro);
                sorted[key][filled[key]++] = (long) lastUsedAt[micro] << Integer.SIZE | micro;
            }
        }
        SegmentTree[] trees = new SegmentTree[log.keys()];
        for (int key = 0; key < log.keys(); key++) {
            Arrays.sort(sorted[key]);
            int[] versions =
                    Arrays.stream(sorted[key]).mapToInt(each -> (int) each).toArray();
            int[] writers = new int[versions.length];
            for (int place = 0; place < versions.length; place++) {
                writers[place] = nodes.ofMicro(versions[place]);
                placeOf[versions[place]] = place;
            }
            versionsOf[key] = versions;
            trees[key] = new SegmentTree(graph, writers, versions, 0, versions.length);
        }
        return trees;
    }

    /** Adds dependencies from a transaction that used a version to the writers of later versions, without itself. */
    private void precede(SegmentTree tree, int version, int node, int own, Dependency dependency) {
        int from = firstUsedAfter(log.keyOf(version), establishedAt[version]);
        int ownPlace = own == NONE ? NONE : placeOf[own];
        int one = Math.max(Math.min(placeOf[version], ownPlace), from - 1);
        int other = Math.max(Math.max(placeOf[version], ownPlace), from - 1);
        tree.before(node, from, one, dependency);
        tree.before(node, one + 1, other, dependency);
        tree.before(node, other + 1, tree.size(), dependency);
    }

    private int firstUsedAfter(int key, int time) {
        return Bisection.first(versionsOf[key].length, i -> lastUsedAt[versionsOf[key][i]] > time);
    }
}
