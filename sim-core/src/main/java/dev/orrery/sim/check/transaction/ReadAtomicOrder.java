package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.transaction.dependency.Cycle;
import dev.orrery.sim.check.transaction.dependency.CycleSearch;
import dev.orrery.sim.check.transaction.dependency.Dependency;
import dev.orrery.sim.check.transaction.dependency.DependencyGraph;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.log.ValueText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The order of transactions that read atomicity requires: if a transaction reads a key from one writer, all other writers of the key that
 * it sees, by a read or in its session, come before that one. The level is violated if this order has a cycle.
 */
final class ReadAtomicOrder {
    private static final int NONE = -1;

    private final TransactionLog log;
    private final List<Map<@Nullable Object, Integer>> writeOf;
    private final DependencyGraph.Builder graph;
    private final List<String> reasons = new ArrayList<>();

    /** By session and key: the last transaction so far that wrote there. */
    private final Map<Integer, Map<Integer, Integer>> lastWriters = new TreeMap<>();

    private final Map<Integer, Integer> lastOfSession = new TreeMap<>();

    ReadAtomicOrder(TransactionLog log) {
        this.log = log;
        this.writeOf = log.mapsOfValues();
        this.graph = new DependencyGraph.Builder(log.transactions());
        for (int micro = 0; micro < log.micros(); micro++) {
            if (log.kind(micro) != Kind.READ && !log.hasFailed(log.transactionOf(micro))) {
                writeOf.get(log.keyOf(micro)).put(log.value(micro), log.transactionOf(micro));
            }
        }
    }

    CheckResult check(String name) {
        for (int transaction = 0; transaction < log.transactions(); transaction++) {
            if (log.hasFailed(transaction)) {
                continue;
            }
            int session = log.sessionOf(transaction);
            // A transaction with an unknown outcome may take effect after later transactions of its session, or never.
            Integer before =
                    log.isCommitted(transaction) ? lastOfSession.put(session, transaction) : lastOfSession.get(session);
            if (before != null) {
                edge(before, transaction, log.name(before) + " came first in its session");
            }
            Map<Integer, Integer> own = lastWriters.computeIfAbsent(session, first -> new LinkedHashMap<>());
            if (log.isCommitted(transaction)) {
                CheckResult missed = addReads(name, transaction, own);
                if (missed != null) {
                    return missed;
                }
            }
            for (int micro = log.firstMicro(transaction); micro < log.firstMicro(transaction + 1); micro++) {
                if (log.kind(micro) != Kind.READ && log.isCommitted(transaction)) {
                    own.put(log.keyOf(micro), transaction);
                }
            }
        }
        List<Cycle> cycles = CycleSearch.cycles(graph.build());
        return cycles.isEmpty() ? CheckResult.pass(name, "") : violation(name, cycles.get(0));
    }

    private CheckResult violation(String name, Cycle cycle) {
        List<String> words = new ArrayList<>();
        TreeSet<Integer> operations = new TreeSet<>();
        for (Cycle.Step step : cycle.steps()) {
            operations.add(step.from());
            words.add("  operation " + step.from() + " < operation " + step.to() + ", because "
                    + reasons.get(step.evidence()));
        }
        return CheckResult.fail(
                        name,
                        "no order of these transactions lets each read see all of a transaction or nothing\n"
                                + String.join("\n", words),
                        List.copyOf(operations))
                .ofKind("no-order");
    }

    /** Adds the order that the reads of a transaction require. Returns a violation if a read missed a write that it must see. */
    private @Nullable CheckResult addReads(String name, int reader, Map<Integer, Integer> own) {
        TreeSet<Integer> seen = new TreeSet<>();
        for (int micro = log.firstMicro(reader); micro < log.firstMicro(reader + 1); micro++) {
            for (Object value : log.kind(micro) == Kind.READ ? values(micro) : List.of()) {
                int writer = writer(micro, value);
                if (writer != NONE && writer != reader && seen.add(writer)) {
                    edge(writer, reader, log.name(reader) + " read " + ValueText.of(value) + " from it");
                }
            }
        }
        for (int micro = log.firstMicro(reader); micro < log.firstMicro(reader + 1); micro++) {
            boolean maySeeDelete =
                    log.value(micro) == null && writeOf.get(log.keyOf(micro)).containsKey(null);
            if (log.kind(micro) != Kind.READ || maySeeDelete) {
                continue;
            }
            List<?> values = values(micro);
            int source = values.isEmpty() ? NONE : writer(micro, values.get(values.size() - 1));
            TreeSet<Integer> visible = new TreeSet<>(seen);
            Integer ownWriter = own.get(log.keyOf(micro));
            if (ownWriter != null) {
                visible.add(ownWriter);
            }
            for (int other : visible) {
                int write = other == source ? NONE : lastWrite(other, log.keyOf(micro));
                // A transaction's own write hides the earlier values of a register, but not the earlier elements of a
                // list.
                if (write != NONE && source == reader && !isMissing(micro, write)) {
                    continue;
                }
                if (write != NONE && (source == NONE || isMissing(micro, write))) {
                    return CheckResult.fail(
                                    name,
                                    log.name(reader) + " saw " + log.name(other) + ", but missed its "
                                            + log.describeMicro(write) + ": " + log.describeMicro(micro),
                                    List.of(reader, other))
                            .ofKind("fractured-read");
                }
                if (write != NONE) {
                    edge(
                            other,
                            source,
                            log.name(reader) + " saw both, and read " + log.describeMicro(micro) + " from the second");
                }
            }
        }
        return null;
    }

    /** Returns whether the read of a list lacks an appended element. */
    private boolean isMissing(int read, int write) {
        return log.kind(write) == Kind.APPEND
                && values(read).stream()
                        .noneMatch(value -> Objects.equals(TransactionLog.normalize(value), log.value(write)));
    }

    /** Returns the elements of a list, or the only value of a register; none for nil. */
    private List<?> values(int read) {
        Object value = log.value(read);
        return value == null ? List.of() : value instanceof List<?> list ? list : List.of(value);
    }

    private int writer(int read, @Nullable Object value) {
        return writeOf.get(log.keyOf(read)).getOrDefault(TransactionLog.normalize(value), NONE);
    }

    /** Returns the last write of a transaction to a key, or {@link #NONE}. */
    private int lastWrite(int transaction, int key) {
        int last = NONE;
        for (int micro = log.firstMicro(transaction); micro < log.firstMicro(transaction + 1); micro++) {
            last = log.kind(micro) != Kind.READ && log.keyOf(micro) == key ? micro : last;
        }
        return last;
    }

    private void edge(int earlier, int later, String why) {
        graph.edge(earlier, later, Dependency.WW, reasons.size());
        reasons.add(why);
    }
}
