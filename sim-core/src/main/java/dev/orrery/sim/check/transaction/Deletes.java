package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.check.transaction.dependency.SearchLimits;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The search for the delete that each read of nil saw. The register checks identify a write by its value, so they skip these reads. Their
 * pass stands only if the history is linearizable, or if they also pass after each such read is matched to a delete or the initial state.
 */
public final class Deletes {
    private static final int INITIAL = -1;
    /** The maximum number of matchings for an exhaustive search. */
    private static final int MAX_MATCHINGS = 64;

    private final History history;
    private final TransactionLog log;
    /** By key: {@link #INITIAL}, and then the deletes that may have taken effect. */
    private final Map<Integer, List<Integer>> sources = new TreeMap<>();
    /** By read of nil that is its transaction's first use of a deleted key: its possible sources. */
    private final Map<Integer, List<Integer>> reads = new TreeMap<>();

    /** The unique value that stands for a delete. */
    private record Tombstone(int micro) {
        @Override
        public String toString() {
            return "nil";
        }
    }

    private Deletes(History history, TransactionLog log) {
        this.history = history;
        this.log = log;
        for (int micro = 0; micro < log.micros(); micro++) {
            if (log.kind(micro) == Kind.WRITE && log.value(micro) == null && !log.hasFailed(log.transactionOf(micro))) {
                sources.computeIfAbsent(log.keyOf(micro), first -> new ArrayList<>(List.of(INITIAL)))
                        .add(micro);
            }
        }
        for (int micro = 0; micro < log.micros(); micro++) {
            List<Integer> possible = sources.get(log.keyOf(micro));
            if (possible != null
                    && log.kind(micro) == Kind.READ
                    && log.value(micro) == null
                    && log.isCommitted(log.transactionOf(micro))
                    && previous(micro) == INITIAL) {
                reads.put(micro, possible);
            }
        }
    }

    /**
     * Runs a check that linearizability implies, and verifies a pass against the reads of deleted keys.
     *
     * @param isStrict whether the check also implies linearizability
     */
    public static CheckResult decide(History history, boolean isStrict, Function<History, CheckResult> check) {
        CheckResult result = check.apply(history);
        if (result.outcome() != CheckResult.Outcome.PASS
                || TransactionModel.of(history) != TransactionModel.RW_REGISTER) {
            return result;
        }
        try {
            Deletes deletes = new Deletes(history, TransactionLog.of(history));
            return deletes.reads.isEmpty() ? result : deletes.verify(result, isStrict, check);
        } catch (MalformedTransaction noRegisters) {
            return result;
        }
    }

    private CheckResult verify(CheckResult pass, boolean isStrict, Function<History, CheckResult> check) {
        if (history.isTimed()
                && history.operations().stream().noneMatch(operation -> operation.input() instanceof List)) {
            CheckResult linear = new LinearizabilityCheck(new KeyValueModel(), SearchLimits.DEFAULT.steps())
                    .check(history, history::placeOf);
            if (linear.outcome() == CheckResult.Outcome.PASS) {
                return pass;
            }
            if (linear.outcome() == CheckResult.Outcome.FAIL && isStrict) {
                return CheckResult.fail(pass.name(), linear.message(), linear.operations())
                        .ofKind(linear.kind());
            }
        }
        CheckResult likely = check.apply(matched(this::latestDelete));
        if (likely.outcome() == CheckResult.Outcome.PASS) {
            return pass;
        }
        long matchings = reads.values().stream()
                .mapToLong(List::size)
                .reduce(1, (all, more) -> Math.min(all * more, MAX_MATCHINGS + 1));
        boolean isRefuted = matchings <= MAX_MATCHINGS;
        for (int number = 0; number < (matchings <= MAX_MATCHINGS ? matchings : 1); number++) {
            CheckResult.Outcome outcome = check.apply(matched(matching(number))).outcome();
            if (outcome == CheckResult.Outcome.PASS) {
                return pass;
            }
            isRefuted &= outcome == CheckResult.Outcome.FAIL;
        }
        return isRefuted
                ? likely
                : CheckResult.inconclusive(
                        pass.name(),
                        "the reads of nil do not show which deletes they saw: check a history without deletes");
    }

    /** Returns the matching with a number. In matching 0, all reads saw the initial state. */
    private IntUnaryOperator matching(int number) {
        Map<Integer, Integer> chosen = new TreeMap<>();
        int rest = number;
        for (Map.Entry<Integer, List<Integer>> read : reads.entrySet()) {
            chosen.put(read.getKey(), read.getValue().get(rest % read.getValue().size()));
            rest /= read.getValue().size();
        }
        return read -> chosen.getOrDefault(read, INITIAL);
    }

    private int latestDelete(int read) {
        List<Integer> possible = reads.getOrDefault(read, List.of(INITIAL));
        return possible.get(-Collections.binarySearch(possible, read) - 2);
    }

    /** Returns the previous use of the same key in the same transaction, or {@link #INITIAL}. */
    private int previous(int micro) {
        for (int other = micro - 1; other >= log.firstMicro(log.transactionOf(micro)); other--) {
            if (log.keyOf(other) == log.keyOf(micro)) {
                return other;
            }
        }
        return INITIAL;
    }

    /** Returns the history with a unique value for each delete and for the reads that saw it. */
    private History matched(IntUnaryOperator sourceOf) {
        History matched = history.withoutEvents();
        for (History.Event event : history.events()) {
            Operation old = event.operation();
            int index = old.index();
            if (event.invocation()) {
                List<Object> steps = new ArrayList<>();
                for (int micro = log.firstMicro(index); micro < log.firstMicro(index + 1); micro++) {
                    steps.add(Arrays.asList(log.kind(micro).text(), log.key(log.keyOf(micro)), value(micro, sourceOf)));
                }
                if (matched.sessionOf(old.process()) != log.sessionOf(index)) {
                    matched.continueSession(old.process(), log.sessionOf(index));
                }
                matched.invoke(old.process(), old.client(), "txn", null, steps, old.intendedAt(), old.invokedAt());
            } else if (old.outcome() == Outcome.OK) {
                matched.ok(index, null, old.completedAt());
            } else if (old.outcome() == Outcome.FAIL) {
                matched.fail(index, "", old.completedAt());
            } else {
                matched.info(index, "", old.completedAt());
            }
        }
        return matched;
    }

    private @Nullable Object value(int micro, IntUnaryOperator sourceOf) {
        if (log.value(micro) != null) {
            return log.value(micro);
        }
        if (log.kind(micro) == Kind.WRITE) {
            return new Tombstone(micro);
        }
        int source = reads.containsKey(micro) ? sourceOf.applyAsInt(micro) : previous(micro);
        return source == INITIAL || log.value(source) != null ? null : value(source, sourceOf);
    }
}
