package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.SearchBudget;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides prefix consistency: it holds if and only if the history is serializable after each transaction has been split into one that
 * reads and one that writes later, in the same session (Biswas and Enea, On the complexity of checking transactional consistency, 2019).
 */
final class SplitTransactions {
    private static final IsolationLevel SERIALIZABLE =
            IsolationLevel.named("strong-session-serializable").orElseThrow();

    private final TransactionLog log;
    private final TransactionModel model;
    private final History split = History.untimed();

    /** By operation of the split history: that of the original one. */
    private final List<Integer> originals = new ArrayList<>();

    /** By session: the process that continues it. */
    private final Map<Integer, Integer> processOf = new TreeMap<>();

    SplitTransactions(TransactionLog log, TransactionModel model) {
        this.log = log;
        this.model = model;
        int nextProcess = 0;
        for (int transaction = 0; transaction < log.transactions(); transaction++) {
            nextProcess = Math.max(nextProcess, 1 + log.operation(transaction).process());
        }
        for (int transaction = 0; transaction < log.transactions(); transaction++) {
            if (log.hasFailed(transaction)) {
                continue;
            }
            int session = log.sessionOf(transaction);
            if (log.isCommitted(transaction)) {
                add(transaction, reads(transaction), processOf.getOrDefault(session, session));
            }
            int write = add(transaction, writes(transaction), processOf.getOrDefault(session, session));
            if (write >= 0 && !log.isCommitted(transaction)) {
                split.info(write, "unknown", 0);
                split.continueSession(nextProcess, session);
                processOf.put(session, nextProcess++);
            }
        }
    }

    CheckResult check(String name, SearchBudget budget) {
        split.numberAs(originals::get);
        CheckResult result = TransactionCheck.of(model, SERIALIZABLE)
                .within(budget)
                .checkKnownReads(split, "no order of snapshots explains all reads");
        return new CheckResult(
                        name,
                        result.outcome(),
                        result.message(),
                        CheckResult.NO_EVENT,
                        result.operations().stream()
                                .map(originals::get)
                                .distinct()
                                .toList())
                .ofKind(result.kind());
    }

    /** Adds a transaction, unless it is empty; returns its index, or -1. */
    private int add(int original, List<Object> micros, int process) {
        if (micros.isEmpty()) {
            return -1;
        }
        int operation = split.invoke(process, log.operation(original).client(), "txn", null, micros, 0, 0);
        originals.add(original);
        if (log.isCommitted(original)) {
            split.ok(operation, micros, 0);
        }
        return operation;
    }

    /** Returns what a transaction found of other ones: the first read of each key, without its own elements. */
    private List<Object> reads(int transaction) {
        Map<Integer, Integer> ownWrites = new TreeMap<>();
        List<Object> reads = new ArrayList<>();
        for (int micro = log.firstMicro(transaction); micro < log.firstMicro(transaction + 1); micro++) {
            int key = log.keyOf(micro);
            if (log.kind(micro) != Kind.READ) {
                ownWrites.merge(key, 1, Integer::sum);
            } else if (log.value(micro) instanceof List<?> list) {
                int own = Math.min(list.size(), ownWrites.getOrDefault(key, 0));
                reads.add(step("r", key, list.subList(0, list.size() - own)));
            } else if (!ownWrites.containsKey(key)) {
                reads.add(step("r", key, log.value(micro)));
            }
        }
        return reads;
    }

    private List<Object> writes(int transaction) {
        List<Object> writes = new ArrayList<>();
        for (int micro = log.firstMicro(transaction); micro < log.firstMicro(transaction + 1); micro++) {
            if (log.kind(micro) != Kind.READ) {
                writes.add(step(log.kind(micro) == Kind.APPEND ? "append" : "w", log.keyOf(micro), log.value(micro)));
            }
        }
        return writes;
    }

    private List<@Nullable Object> step(String f, int key, @Nullable Object value) {
        String name = log.key(key);
        return Arrays.asList(new Keyword(f), name == null ? "the register" : name, value);
    }
}
