package dev.orrery.sim.check.transaction.lists;

import dev.orrery.sim.check.transaction.dependency.BipartiteEdges;
import dev.orrery.sim.check.transaction.dependency.Cycle;
import dev.orrery.sim.check.transaction.dependency.Dependency;
import dev.orrery.sim.check.transaction.dependency.DependencyGraph;
import dev.orrery.sim.check.transaction.dependency.Polygraph.Version;
import dev.orrery.sim.check.transaction.dependency.SearchLimits;
import dev.orrery.sim.check.transaction.inference.CycleAnomalies;
import dev.orrery.sim.check.transaction.inference.DependencyInference;
import dev.orrery.sim.check.transaction.inference.Findings;
import dev.orrery.sim.check.transaction.inference.NodeGroups;
import dev.orrery.sim.check.transaction.inference.TransactionNodes;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.log.ValueText;
import dev.orrery.sim.collection.IntArrays;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Infers the dependencies between transactions that append to lists and read them.
 *
 * <p>The writer of an element comes before the writer of the next element ({@code ww}) and before the readers of a list that ends
 * with it ({@code wr}); these readers come before the writer of the next element ({@code rw}). Elements that were never appended,
 * or whose transaction failed, are skipped. Elements that were never read follow the longest read, in an unknown order.
 */
public final class ListTransactions implements DependencyInference {
    private static final int NONE = AppendIndex.NONE;

    private final TransactionLog log;
    private final AppendIndex appends;
    private final VersionOrders orders;
    private final TransactionNodes nodes;

    private ListTransactions(TransactionLog log, AppendIndex appends, VersionOrders orders) {
        this.log = log;
        this.appends = appends;
        this.orders = orders;
        this.nodes = new TransactionNodes(log, seen());
    }

    /**
     * Finds all anomalies of a history.
     *
     * @throws MalformedTransaction if it has a micro-operation that is neither an append nor the read of a list
     */
    public static Findings findAnomalies(TransactionLog log, SearchLimits limits) throws MalformedTransaction {
        requireLists(log);
        Findings findings = new Findings();
        AppendIndex appends = new AppendIndex(log, findings);
        VersionOrders orders = new VersionOrders(log, appends);
        new ListReadAnomalies(log, appends, orders, findings).find();
        new InternalAnomalies(log, appends, orders, findings).find();
        CycleAnomalies.find(log, new ListTransactions(log, appends, orders), limits, findings);
        return findings;
    }

    private static void requireLists(TransactionLog log) throws MalformedTransaction {
        for (int micro = 0; micro < log.micros(); micro++) {
            Object value = log.value(micro);
            switch (log.kind(micro)) {
                case WRITE -> throw log.malformed(micro, "an append or a list read");
                case READ -> {
                    if (value != null && !(value instanceof List)) {
                        throw log.malformed(micro, "a list read");
                    }
                }
                case APPEND -> {}
            }
        }
    }

    /** Returns the transactions with an append that was read. */
    private BitSet seen() {
        BitSet seen = new BitSet();
        for (int micro = 0; micro < log.micros(); micro++) {
            if (orders.placeOf(micro) != VersionOrders.UNREAD) {
                seen.set(log.transactionOf(micro));
            }
        }
        return seen;
    }

    @Override
    public TransactionNodes nodes() {
        return nodes;
    }

    @Override
    public void addTo(DependencyGraph.Builder graph) {
        addWrites(graph);
        addReads(graph);
        addAntiDependencies(graph);
        addUnread(graph);
    }

    /** Returns the appends that were never read, whose order is unknown: one for each transaction and key. */
    @Override
    public List<List<Version>> versions() {
        int[] latest = IntArrays.filled(log.keys(), TransactionNodes.NONE);
        List<List<Version>> versionsOf = new ArrayList<>();
        for (int key = 0; key < log.keys(); key++) {
            versionsOf.add(new ArrayList<>());
        }
        for (int micro = 0; micro < log.micros(); micro++) {
            int key = log.keyOf(micro);
            if (isUnread(micro) && latest[key] != nodes.ofMicro(micro)) {
                latest[key] = nodes.ofMicro(micro);
                versionsOf.get(key).add(new Version(nodes.ofMicro(micro), List.of(), micro));
            }
        }
        return versionsOf;
    }

    private void addWrites(DependencyGraph.Builder graph) {
        for (int key = 0; key < log.keys(); key++) {
            int before = NONE;
            int committed = NONE;
            for (int place = 0; place < orders.length(key); place++) {
                int append = orders.appendAt(key, place);
                if (append != NONE) {
                    follow(graph, before, committed, append);
                    before = append;
                    committed = nodes.isCommitted(nodes.ofMicro(append)) ? append : committed;
                }
            }
        }
    }

    /**
     * Adds a write dependency between an append and the one before it. If that one may have been aborted, also adds one from the
     * latest append that is known to be committed.
     */
    private void follow(DependencyGraph.Builder graph, int before, int committed, int append) {
        int node = nodes.ofMicro(append);
        if (committed != NONE && nodes.isCommitted(node)) {
            graph.edge(nodes.ofMicro(committed), node, Dependency.WW, append);
        }
        if (before != NONE && !(before == committed && nodes.isCommitted(node))) {
            graph.edge(nodes.ofMicro(before), node, Dependency.WW_UNKNOWN, append);
        }
    }

    /** Adds dependencies from the last append that was read, and from the readers of the longest list, to appends never read. */
    private void addUnread(DependencyGraph.Builder graph) {
        BipartiteEdges edges = new BipartiteEdges(graph, nodes.count());
        NodeGroups unread = new NodeGroups(log, nodes, log.keys(), micro -> isUnread(micro) ? log.keyOf(micro) : NONE);
        NodeGroups readers = new NodeGroups(
                log, nodes, log.keys(), micro -> !isUnread(micro) && readsLast(micro) ? log.keyOf(micro) : NONE);
        for (int key = 0; key < log.keys(); key++) {
            addUnread(graph, edges, key, unread, readers);
        }
    }

    private void addUnread(
            DependencyGraph.Builder graph, BipartiteEdges edges, int key, NodeGroups unread, NodeGroups readers) {
        int last = lastAppend(key, false);
        int committed = lastAppend(key, true);
        for (int i = unread.start(key); i < unread.end(key); i++) {
            follow(graph, last, committed, unread.micros()[i]);
        }
        readers.precede(unread, key, edges);
    }

    private int lastAppend(int key, boolean committed) {
        for (int place = orders.length(key) - 1; place >= 0; place--) {
            int append = orders.appendAt(key, place);
            if (append != NONE && (!committed || nodes.isCommitted(nodes.ofMicro(append)))) {
                return append;
            }
        }
        return NONE;
    }

    /** Returns whether no element with a known writer follows the result of this read. */
    private boolean readsLast(int micro) {
        int key = log.keyOf(micro);
        return orders.isKnownRead(micro)
                && orders.hasOrder(key)
                && orders.appendFrom(key, orders.versionOf(micro)) == NONE;
    }

    private void addReads(DependencyGraph.Builder graph) {
        for (int micro = 0; micro < log.micros(); micro++) {
            if (orders.isKnownRead(micro)) {
                int writer = observed(micro);
                int node = writer == NONE ? TransactionNodes.NONE : nodes.ofMicro(writer);
                if (node != TransactionNodes.NONE) {
                    graph.edge(node, nodes.ofMicro(micro), Dependency.WR, micro);
                }
            }
        }
    }

    private void addAntiDependencies(DependencyGraph.Builder graph) {
        for (int micro = 0; micro < log.micros(); micro++) {
            int key = log.keyOf(micro);
            if (orders.isKnownRead(micro) && orders.hasOrder(key)) {
                int next = orders.appendFrom(key, orders.versionOf(micro));
                if (next != NONE) {
                    graph.edge(nodes.ofMicro(micro), nodes.ofMicro(next), Dependency.RW, next);
                }
            }
        }
    }

    /** Returns the append of the last element in a read that has a known writer. */
    private int observed(int read) {
        int key = log.keyOf(read);
        if (appends.isAmbiguous(key)) {
            return NONE;
        }
        List<?> list = orders.list(read);
        for (int i = list.size() - 1; i >= 0; i--) {
            int append = orders.hasOrder(key) ? orders.appendAt(key, i) : appends.append(key, list.get(i));
            if (append != NONE) {
                return append;
            }
        }
        return NONE;
    }

    @Override
    public String because(Cycle.Step step, String from, String to) {
        int micro = step.evidence();
        Object key = log.key(log.keyOf(micro));
        return switch (step.dependency()) {
            case WR ->
                to + " observed " + from + "'s append of " + ValueText.of(log.value(observed(micro))) + " to " + key;
            case RW ->
                from + " did not observe " + to + "'s append of " + ValueText.of(log.value(micro)) + " to " + key;
            case WW_FORCED ->
                from + " and " + to + " both appended to " + key + ", so one must observe the other's append, and "
                        + from + " cannot";
            default ->
                to + " appended " + ValueText.of(log.value(micro)) + " to " + key + " after " + from + " appended "
                        + ValueText.of(log.value(predecessor(micro, step.from())));
        };
    }

    /** Returns the last append of a node that precedes this one in the list. */
    private int predecessor(int append, int node) {
        int key = log.keyOf(append);
        int place = orders.placeOf(append);
        int before = (place == VersionOrders.UNREAD ? orders.length(key) : place) - 1;
        while (orders.appendAt(key, before) == NONE || nodes.ofMicro(orders.appendAt(key, before)) != node) {
            before--;
        }
        return orders.appendAt(key, before);
    }

    /** Returns whether a micro-operation is an append by a node, and was never read. */
    private boolean isUnread(int micro) {
        return log.kind(micro) == Kind.APPEND
                && orders.placeOf(micro) == VersionOrders.UNREAD
                && orders.hasOrder(log.keyOf(micro))
                && nodes.ofMicro(micro) != TransactionNodes.NONE;
    }
}
