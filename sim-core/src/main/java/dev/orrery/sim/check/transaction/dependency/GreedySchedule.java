package dev.orrery.sim.check.transaction.dependency;

import dev.orrery.sim.check.transaction.dependency.Polygraph.Version;
import dev.orrery.sim.collection.IntArrays;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Looks for an order of versions by executing the transactions one after the other, as a store would that knows all future reads:
 * a version is replaced only after its last read. The schedule is greedy: it never backtracks, so it may get stuck where another
 * order would succeed.
 *
 * <p>The order respects the dependency graph. With snapshots (see {@link SnapshotGraph}) a transaction has a start and a commit, and
 * does not start while another one that writes the same key is running.
 */
final class GreedySchedule {
    private static final int NONE = -1;

    /** The maximum number of candidates for the next step that are examined. */
    private static final int MAX_CANDIDATES = 64;

    private final DependencyGraph graph;
    private final boolean snapshots;
    private final List<List<Version>> orders = new ArrayList<>();
    private final List<Version> versions = new ArrayList<>();

    /** By version: its key, and the number of transactions that have yet to read it. */
    private final int[] keyOf;

    private final int[] unread;

    /** By transaction: the numbers of the versions that it writes, and of those that it reads. */
    private final int[][] writes;

    private final int[][] reads;

    /** By key: its current version, and the running transaction that will write the next one. */
    private final int[] current;

    private final int[] writer;

    /** By node: the number of nodes that must still come before it. */
    private final int[] waiting;

    private final boolean[] started;

    /** The stack of {@link #done}. */
    private final int[] passed;

    private final TreeSet<Integer> ready;

    private GreedySchedule(DependencyGraph graph, List<List<Version>> keys, boolean snapshots, int[] ranks) {
        this.graph = graph;
        ready = new TreeSet<>(
                Comparator.<Integer>comparingInt(node -> ranks[node]).thenComparingInt(node -> node));
        this.snapshots = snapshots;
        int transactions = snapshots ? graph.transactions() / 2 : graph.transactions();
        keyOf = new int[keys.stream().mapToInt(List::size).sum()];
        writes = new int[transactions][0];
        reads = new int[transactions][0];
        for (List<Version> ofKey : keys) {
            for (Version version : ofKey) {
                int number = versions.size();
                keyOf[number] = orders.size();
                writes[version.writer()] = with(writes[version.writer()], number);
                version.readers().forEach(reader -> reads[reader] = with(reads[reader], number));
                versions.add(version);
            }
            orders.add(new ArrayList<>());
        }
        unread = versions.stream().mapToInt(version -> version.readers().size()).toArray();
        current = IntArrays.filled(keys.size(), NONE);
        writer = IntArrays.filled(keys.size(), NONE);
        started = new boolean[transactions];
        waiting = new int[graph.nodes()];
        passed = new int[graph.nodes() + 1];
        for (int edge = 0; edge < graph.edges(); edge++) {
            waiting[graph.target(edge)]++;
        }
    }

    private static int[] with(int[] some, int more) {
        int[] all = Arrays.copyOf(some, some.length + 1);
        all[some.length] = more;
        return all;
    }

    /** Returns the dependencies that follow from the order of versions in the schedule; empty if it got stuck. */
    static Optional<List<Cycle.Step>> steps(DependencyGraph graph, List<List<Version>> keys, boolean snapshots) {
        // Requests that waited for a leader or a lock take effect in the order of their responses rather than their
        // invocations.
        return new GreedySchedule(graph, keys, snapshots, new int[graph.nodes()])
                .steps()
                .or(() -> new GreedySchedule(graph, keys, snapshots, deadlines(graph)).steps());
    }

    /** Returns, by node, the rank of the earliest completion that it must precede. */
    private static int[] deadlines(DependencyGraph graph) {
        int[] ranks = IntArrays.filled(graph.nodes(), Integer.MAX_VALUE);
        for (int node : StrongComponents.of(graph, ~0).successorsFirst()) {
            for (int edge = graph.first(node); edge < graph.first(node + 1); edge++) {
                boolean completes = graph.isOneOf(edge, Dependency.REAL_TIME.bit());
                ranks[node] = Math.min(ranks[node], completes ? graph.evidence(edge) : ranks[graph.target(edge)]);
            }
        }
        return ranks;
    }

    private Optional<List<Cycle.Step>> steps() {
        run();
        List<Cycle.Step> steps = new ArrayList<>();
        for (List<Version> order : orders) {
            for (int i = 1; i < order.size(); i++) {
                Version earlier = order.get(i - 1);
                Version later = order.get(i);
                steps.add(new Cycle.Step(earlier.writer(), later.writer(), Dependency.WW_FORCED, later.evidence()));
                for (int reader : earlier.readers()) {
                    steps.add(new Cycle.Step(reader, later.writer(), Dependency.RW_FORCED, later.evidence()));
                }
            }
        }
        return orders.stream().mapToInt(List::size).sum() < versions.size() ? Optional.empty() : Optional.of(steps);
    }

    private void run() {
        for (int node = 0; node < graph.nodes(); node++) {
            if (waiting[node] == 0) {
                free(node);
            }
        }
        for (int next = next(); next != NONE; next = next()) {
            ready.remove(next);
            take(next);
            done(next);
        }
    }

    /** Marks a node that no other node must precede any more as ready, or passes it if it is auxiliary. */
    private void free(int node) {
        waiting[node] = NONE;
        if (graph.isTransaction(node)) {
            ready.add(node);
        } else {
            done(node);
        }
    }

    /** Frees the nodes that waited for a node. Not recursive, since a chain of auxiliary nodes may be as long as the history. */
    private void done(int node) {
        int height = 0;
        passed[height++] = node;
        while (height > 0) {
            int from = passed[--height];
            for (int edge = graph.first(from); edge < graph.first(from + 1); edge++) {
                int target = graph.target(edge);
                if (--waiting[target] == 0) {
                    waiting[target] = NONE;
                    if (graph.isTransaction(target)) {
                        ready.add(target);
                    } else {
                        passed[height++] = target;
                    }
                }
            }
        }
    }

    /** Returns the first node that can be next, preferably a start whose commit can follow at once. */
    private int next() {
        int second = NONE;
        int examined = 0;
        for (int node : ready) {
            int transaction = snapshots ? SnapshotGraph.node(node) : node;
            boolean isStart = snapshots && node % 2 == 0;
            if (isStart && !conflicts(transaction)) {
                if (waiting[node + 1] <= 0 && hasNoPendingReader(transaction)) {
                    return node;
                }
                second = second == NONE ? node : second;
            } else if (!isStart && (!snapshots || started[transaction]) && hasNoPendingReader(transaction)) {
                return node;
            }
            if (++examined == MAX_CANDIDATES) {
                return second;
            }
        }
        return second;
    }

    /** Returns whether a running transaction will write a key that this one writes. */
    private boolean conflicts(int transaction) {
        for (int version : writes[transaction]) {
            if (writer[keyOf[version]] != NONE) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether all other transactions have read the versions that this one replaces. */
    private boolean hasNoPendingReader(int transaction) {
        for (int version : writes[transaction]) {
            int replaced = current[keyOf[version]];
            if (replaced != NONE && unread[replaced] > (willRead(transaction, replaced) ? 1 : 0)) {
                return false;
            }
        }
        return true;
    }

    private boolean willRead(int transaction, int version) {
        return !started[transaction] && Arrays.stream(reads[transaction]).anyMatch(read -> read == version);
    }

    private void take(int node) {
        int transaction = snapshots ? SnapshotGraph.node(node) : node;
        if (!started[transaction]) {
            started[transaction] = true;
            for (int version : reads[transaction]) {
                unread[version]--;
            }
            for (int version : writes[transaction]) {
                writer[keyOf[version]] = transaction;
            }
        }
        if (!snapshots || node % 2 == 1) {
            for (int version : writes[transaction]) {
                int key = keyOf[version];
                current[key] = version;
                writer[key] = NONE;
                orders.get(key).add(versions.get(version));
            }
        }
    }
}
