package dev.orrery.sim.check.transaction.registers;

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
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/**
 * Infers the dependencies between transactions that write registers and read them.
 *
 * <p>The writer of a value comes before its readers ({@code wr}). The readers of a value come before the other transactions that read
 * and replaced it, and the readers of nil before all writers of the key ({@code rw}): at each level at which anti-dependencies
 * matter, no other order of versions is possible. At levels with a real-time order, versions follow real time too ({@link
 * RealTimeVersions}).
 */
public final class RegisterTransactions implements DependencyInference {
    private static final int NONE = WriteIndex.NONE;

    private final TransactionLog log;
    private final WriteIndex writes;
    private final TransactionNodes nodes;

    private RegisterTransactions(TransactionLog log, WriteIndex writes) {
        this.log = log;
        this.writes = writes;
        this.nodes = new TransactionNodes(log, seen());
    }

    /**
     * Finds all anomalies of a history.
     *
     * @throws MalformedTransaction if it has a micro-operation that is neither the write nor the read of a register
     */
    public static Findings findAnomalies(TransactionLog log, SearchLimits limits) throws MalformedTransaction {
        requireRegisters(log);
        Findings findings = new Findings();
        WriteIndex writes = new WriteIndex(log, findings);
        new RegisterReadAnomalies(log, writes, findings).find();
        CycleAnomalies.find(log, new RegisterTransactions(log, writes), limits, findings);
        return findings;
    }

    /**
     * Finds all anomalies of a history in which each key is written once and groups of keys are read; reports long forks under
     * their own name.
     *
     * @throws MalformedTransaction if it has a micro-operation that is neither the write nor the read of a register
     */
    public static Findings findAnomaliesAndLongForks(TransactionLog log, SearchLimits limits)
            throws MalformedTransaction {
        Findings findings = findAnomalies(log, limits);
        new LongForks(log, findings).find();
        return findings;
    }

    private static void requireRegisters(TransactionLog log) throws MalformedTransaction {
        for (int micro = 0; micro < log.micros(); micro++) {
            if (log.kind(micro) == Kind.APPEND || log.value(micro) instanceof List) {
                throw log.malformed(micro, "a register write or read");
            }
        }
    }

    /** Returns the transactions with a write that was read. */
    private BitSet seen() {
        BitSet seen = new BitSet();
        for (int micro = 0; micro < log.micros(); micro++) {
            int write = source(micro);
            if (write != NONE) {
                seen.set(log.transactionOf(write));
            }
        }
        return seen;
    }

    /** Returns the write whose value a read of a committed transaction returned, or {@link WriteIndex#NONE}. */
    private int source(int micro) {
        boolean isKnown = log.kind(micro) == Kind.READ
                && log.isCommitted(log.transactionOf(micro))
                && log.value(micro) != null
                && !writes.isAmbiguous(log.keyOf(micro));
        return isKnown ? writes.write(log.keyOf(micro), log.value(micro)) : NONE;
    }

    @Override
    public TransactionNodes nodes() {
        return nodes;
    }

    @Override
    public void addTo(DependencyGraph.Builder graph) {
        for (int micro = 0; micro < log.micros(); micro++) {
            int write = source(micro);
            if (write != NONE) {
                graph.edge(nodes.ofMicro(write), nodes.ofMicro(micro), Dependency.WR, micro);
            }
        }
        BipartiteEdges edges = new BipartiteEdges(graph, nodes.count());
        addInitial(edges);
        addReplaced(edges);
        if (log.isTimed()) {
            new RealTimeVersions(log, writes, nodes).addTo(graph);
        }
    }

    @Override
    public List<List<Version>> versions() {
        List<List<Integer>> readersOf = new ArrayList<>();
        List<List<Version>> versionsOf = new ArrayList<>();
        for (int micro = 0; micro < log.micros(); micro++) {
            readersOf.add(new ArrayList<>());
        }
        for (int micro = 0; micro < log.micros(); micro++) {
            int write = writes.isFirstRead(micro) ? source(micro) : NONE;
            if (write != NONE && nodes.ofMicro(write) != nodes.ofMicro(micro)) {
                readersOf.get(write).add(nodes.ofMicro(micro));
            }
        }
        for (int key = 0; key < log.keys(); key++) {
            versionsOf.add(new ArrayList<>());
        }
        for (int micro = 0; micro < log.micros(); micro++) {
            if (writes.isVersion(micro) && nodes.ofMicro(micro) != TransactionNodes.NONE) {
                versionsOf.get(log.keyOf(micro)).add(new Version(nodes.ofMicro(micro), readersOf.get(micro), micro));
            }
        }
        return versionsOf;
    }

    /** Adds dependencies from the readers of nil to all writers of the key. */
    private void addInitial(BipartiteEdges edges) {
        join(edges, log.keys(), read -> writes.isInitial(read) ? log.keyOf(read) : NONE, log::keyOf);
    }

    /** Adds dependencies from the readers of a value to the transactions that read and replaced it. */
    private void addReplaced(BipartiteEdges edges) {
        join(
                edges,
                log.micros(),
                this::source,
                write -> writes.basisOf(write) == NONE ? NONE : source(writes.basisOf(write)));
    }

    /** Puts the readers of each version before its overwriters. The functions return the version that a micro-operation reads or replaces. */
    private void join(BipartiteEdges edges, int versions, IntUnaryOperator read, IntUnaryOperator replaced) {
        IntPredicate isWrite = micro -> log.kind(micro) == Kind.WRITE && nodes.ofMicro(micro) != TransactionNodes.NONE;
        NodeGroups readers = new NodeGroups(
                log, nodes, versions, micro -> writes.isFirstRead(micro) ? read.applyAsInt(micro) : NONE);
        NodeGroups writers =
                new NodeGroups(log, nodes, versions, micro -> isWrite.test(micro) ? replaced.applyAsInt(micro) : NONE);
        for (int version = 0; version < versions; version++) {
            readers.precede(writers, version, edges);
        }
    }

    @Override
    public String because(Cycle.Step step, String from, String to) {
        int micro = step.evidence();
        int key = log.keyOf(micro);
        String name = String.valueOf(log.key(key));
        String value = ValueText.of(log.value(micro));
        return switch (step.dependency()) {
            case WR -> to + " read " + name + " as " + value + ", which " + from + " wrote";
            case RW ->
                from + " read " + name + " as " + firstRead(step.from(), key) + ", before " + to + " wrote " + value;
            case RW_FORCED ->
                from + " read " + name + " as " + firstRead(step.from(), key) + ", and " + to + later(step, value);
            case WW_FORCED -> from + " wrote " + name + ", and " + to + later(step, value + " to it");
            case RW_BY_TIME ->
                from + " read " + name + " as " + firstRead(step.from(), key) + ", and " + to + " wrote " + value
                        + ", which was read later";
            default -> from + " wrote " + name + ", and " + to + " wrote " + value + " to it, which was read later";
        };
    }

    private static String later(Cycle.Step step, String what) {
        return step.witness() == Cycle.NONE
                ? " wrote " + what + " later, or else there is another contradiction"
                : " can only have written " + what + " later";
    }

    @Override
    public int writerOfRead(Cycle.Step step) {
        if (step.dependency() != Dependency.RW_FORCED) {
            return Cycle.NONE;
        }
        int write = source(firstReadMicro(step.from(), log.keyOf(step.evidence())));
        return write == NONE ? Cycle.NONE : nodes.ofMicro(write);
    }

    private String firstRead(int node, int key) {
        return ValueText.of(log.value(firstReadMicro(node, key)));
    }

    private int firstReadMicro(int node, int key) {
        int transaction = nodes.transaction(node);
        int micro = log.firstMicro(transaction);
        while (!writes.isFirstRead(micro) || log.keyOf(micro) != key) {
            micro++;
        }
        return micro;
    }
}
