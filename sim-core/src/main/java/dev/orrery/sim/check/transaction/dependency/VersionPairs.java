package dev.orrery.sim.check.transaction.dependency;

import dev.orrery.sim.check.transaction.dependency.Polygraph.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Compares the versions of each key pairwise, to find out which one is earlier, as far as that follows from the known
 * dependencies.
 */
final class VersionPairs {
    /** The number of versions that are compared to find out whether an order follows from others. */
    private static final int MAX_COMPARED = 8;

    private final boolean snapshots;
    private final TransitiveClosure closure;
    private final List<Entry[]> keys;
    private long work;

    /** A version with its readers in an array. */
    static final class Entry {
        final Version version;
        final int writer;
        final int[] readers;

        Entry(Version version) {
            this.version = version;
            this.writer = version.writer();
            this.readers =
                    version.readers().stream().mapToInt(Integer::intValue).toArray();
        }
    }

    /** Converts versions for this comparison. */
    static List<Entry[]> entries(List<List<Version>> keys) {
        return keys.stream()
                .map(versions -> versions.stream().map(Entry::new).toArray(Entry[]::new))
                .toList();
    }

    /**
     * @param keys the versions of each key; they are sorted in place
     * @param snapshots whether the closure is that of a {@link SnapshotGraph}
     * @param order the strongly connected components of the graph, each of one node
     */
    VersionPairs(List<Entry[]> keys, boolean snapshots, TransitiveClosure closure, StrongComponents order) {
        this.snapshots = snapshots;
        this.closure = closure;
        this.keys = keys;
        for (Entry[] versions : keys) {
            Arrays.sort(versions, Comparator.comparingInt(version -> -order.of(start(version.writer))));
        }
    }

    /** Returns the number of pairs and readers visited so far. */
    long work() {
        return work;
    }

    /**
     * Returns the dependencies that are missing in the graph and follow from orders of versions that are certain. If neither order
     * of two versions is possible, returns the dependencies of one of them, which close a cycle.
     */
    List<Cycle.Step> forced() {
        List<Cycle.Step> edges = new ArrayList<>();
        for (Entry[] versions : keys) {
            for (Entry one : versions) {
                int[] next = new int[MAX_COMPARED];
                int count = 0;
                for (Entry other : versions) {
                    if (other == one || mayPrecede(other, one)) {
                        continue;
                    }
                    if (!mayPrecede(one, other)) {
                        return missesRead(one, other) ? inOrder(one, other) : inOrder(other, one);
                    }
                    if (!follows(next, Math.min(count, MAX_COMPARED), other)) {
                        next[count++ % MAX_COMPARED] = other.writer;
                        edges.addAll(inOrder(one, other));
                    }
                }
            }
        }
        return edges;
    }

    /** Returns whether a version comes after that of one of these writers, and so after all versions before that one. */
    private boolean follows(int[] writers, int count, Entry version) {
        for (int i = 0; i < count; i++) {
            if (closure.leads(commit(writers[i]), start(version.writer))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Passes on each two versions either of which may be the earlier one, if the order matters. The order of two versions that were
     * never read matters to snapshot isolation only, which does not let their writers overlap.
     */
    void forEachOpen(BiConsumer<Version, Version> pair) {
        for (Entry[] versions : keys) {
            for (int i = 0; i < versions.length; i++) {
                for (int j = i + 1; j < versions.length; j++) {
                    Entry one = versions[i];
                    Entry other = versions[j];
                    boolean matters = snapshots || one.readers.length + other.readers.length > 0;
                    if (matters && mayPrecede(one, other) && mayPrecede(other, one)) {
                        pair.accept(one.version, other.version);
                    }
                }
            }
        }
    }

    /** Returns the number of pairs that {@link #forEachOpen} visits. */
    long open() {
        long[] count = {0};
        forEachOpen((one, other) -> count[0]++);
        return count[0];
    }

    /** Returns whether this order of two versions closes no cycle with the known dependencies. */
    private boolean mayPrecede(Entry one, Entry other) {
        return !precedes(start(other.writer), one.writer) && !missesRead(one, other);
    }

    private boolean missesRead(Entry one, Entry other) {
        return reader(one, other.writer) != Cycle.NONE;
    }

    /** Returns a reader of a version that comes after the writer of a later one; {@link Cycle#NONE} if there is none. */
    private int reader(Entry version, int later) {
        work += 1 + version.readers.length;
        for (int reader : version.readers) {
            if (reader != later && closure.leads(commit(later), start(reader))) {
                return reader;
            }
        }
        return Cycle.NONE;
    }

    /** Returns the reason why the other version cannot be the earlier one, for {@link Cycle.Step#witness}. */
    private int witness(Entry one, Entry other) {
        return precedes(start(one.writer), other.writer) ? other.writer : reader(other, one.writer);
    }

    private boolean precedes(int node, int transaction) {
        return closure.leads(node, start(transaction)) || closure.leads(node, commit(transaction));
    }

    /** Returns the dependencies that follow if one version comes before the other, without those already known. */
    List<Cycle.Step> inOrder(Version one, Version other) {
        return inOrder(new Entry(one), new Entry(other));
    }

    private List<Cycle.Step> inOrder(Entry one, Entry other) {
        List<Cycle.Step> edges = new ArrayList<>();
        int later = other.writer;
        int witness = witness(one, other);
        int evidence = other.version.evidence();
        if (!closure.leads(commit(one.writer), start(later))) {
            edges.add(new Cycle.Step(one.writer, later, Dependency.WW_FORCED, evidence, witness));
        }
        for (int reader : one.readers) {
            if (reader != later && !precedes(start(reader), later)) {
                edges.add(new Cycle.Step(reader, later, Dependency.RW_FORCED, evidence, witness));
            }
        }
        return edges;
    }

    private int start(int node) {
        return snapshots ? SnapshotGraph.start(node) : node;
    }

    private int commit(int node) {
        return snapshots ? SnapshotGraph.commit(node) : node;
    }
}
