package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.explain.Decider.Answer;
import dev.orrery.sim.check.linearizability.SearchDecider;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.transaction.dependency.SearchLimits;
import dev.orrery.sim.check.transaction.inference.Findings;
import dev.orrery.sim.check.transaction.isolation.Anomaly;
import dev.orrery.sim.check.transaction.log.ValueText;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Looks for an order of the transfers of a bank that explains all balances that were read.
 *
 * <p>The balances at the beginning are unknown. So one of the reads is assumed to be the first one, and transfers that may have come
 * before it are optional. An order that agrees with real time is looked for first, since most banks have one; it is found quickly.
 */
final class BankReplay {
    private static final String READ = "read";
    private static final int MAX_LISTED = 4;

    /** The names of the fields of a transfer. */
    private static final List<String> FIELDS = List.of("from", "to", "amount");

    /** A step of this search takes about as long as this number of other steps. */
    private static final int FRACTION = 20;

    /**
     * A read of all accounts, or a transfer that may have taken effect.
     *
     * @param balances the balances found, or else what the transfer adds to them
     */
    record Step(Operation operation, Map<String, BigInteger> balances) {
        boolean reads() {
            return isRead(operation);
        }
    }

    /** The accounts: a read is legal if it found their balances. */
    private record Accounts(Map<String, BigInteger> initial, Map<Integer, Step> steps)
            implements Model<Map<String, BigInteger>> {
        @Override
        public @Nullable Map<String, BigInteger> step(Map<String, BigInteger> balances, Operation operation) {
            Map<String, BigInteger> own =
                    Objects.requireNonNull(steps.get(operation.index())).balances();
            return !isReadOnly(operation) ? after(balances, own) : balances.equals(own) ? balances : null;
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return isRead(operation);
        }

        @Override
        public boolean determinesState(Operation operation) {
            return isReadOnly(operation);
        }

        @Override
        public boolean commute(Operation one, Operation other) {
            return isReadOnly(one) == isReadOnly(other);
        }
    }

    private final History history;
    private final SearchLimits limits;

    /** The reads and transfers, by the index of their operation. */
    private final Map<Integer, Step> steps = new TreeMap<>();

    /** An operation that may have changed the balances in an unknown way; null if there is none. */
    private @Nullable Operation unknown;

    BankReplay(History history, SearchLimits limits) {
        this.history = history;
        this.limits = limits;
        for (Operation operation : history.operations()) {
            boolean mayHaveEffect =
                    operation.outcome() != Operation.Outcome.FAIL && !Boolean.FALSE.equals(operation.output());
            if (!operation.f().equals(READ) && mayHaveEffect) {
                Map<String, BigInteger> changes = changes(operation.input());
                unknown = changes.isEmpty() && unknown == null ? operation : unknown;
                steps.put(operation.index(), new Step(operation, changes));
            }
        }
    }

    /** Returns the amounts that a transfer {@code {:from 1, :to 2, :amount 5}} adds to each account; empty if it has another form. */
    private static Map<String, BigInteger> changes(@Nullable Object input) {
        Map<String, Object> fields = fields(input);
        Map<String, BigInteger> changes = new TreeMap<>();
        if (fields.keySet().containsAll(FIELDS) && isInteger(fields.get("amount"))) {
            BigInteger amount = new BigInteger(String.valueOf(fields.get("amount")));
            changes.merge(ValueText.of(fields.get("from")), amount.negate(), BigInteger::add);
            changes.merge(ValueText.of(fields.get("to")), amount, BigInteger::add);
        }
        return changes;
    }

    private static Map<String, Object> fields(@Nullable Object input) {
        Map<String, Object> fields = new TreeMap<>();
        if (input instanceof Map<?, ?> transfer) {
            transfer.forEach((name, value) -> {
                if (value != null) {
                    fields.put(Keyword.nameOf(name), value);
                }
            });
        }
        return fields;
    }

    static boolean isInteger(@Nullable Object value) {
        return value instanceof Long || value instanceof Integer || value instanceof BigInteger;
    }

    /** Adds a read of all accounts. */
    void add(Operation read, Map<String, BigInteger> balances) {
        steps.put(read.index(), new Step(read, balances));
    }

    /** Adds an anomaly if no order explains the balances, or notes that this was not decided. */
    void find(Findings findings) {
        List<Step> reads = steps.values().stream().filter(Step::reads).toList();
        if (reads.stream().map(Step::balances).distinct().count() < 2) {
            return;
        }
        if (unknown != null || reads.size() == steps.size()) {
            findings.doubt((unknown == null
                            ? "the history has no transfers"
                            : "operation " + unknown.index() + ", " + unknown.f()
                                    + ", does not have the form {:from 1, :to 2, :amount 5}")
                    + ", so only the totals could be checked, and they are correct");
            return;
        }
        if (hasOrderInRealTime()) {
            return;
        }
        Map<Map<String, BigInteger>, Step> byBalances = new LinkedHashMap<>();
        reads.forEach(read -> byBalances.putIfAbsent(read.balances(), read));
        List<Step> distinct = List.copyOf(byBalances.values());
        long steps = Math.max(1, maxSteps() / distinct.size());
        for (Step first : distinct) {
            Answer answer = decide(first, inAnyOrder(distinct), steps);
            if (answer == Answer.LEGAL) {
                return;
            }
            if (answer == Answer.UNKNOWN) {
                findings.addUndecided(Anomaly.WRONG_BALANCES);
                return;
            }
        }
        Step first = distinct.get(0);
        Step second = distinct.stream()
                .skip(1)
                .filter(other -> decide(first, inAnyOrder(List.of(first, other)), steps) == Answer.ILLEGAL)
                .findFirst()
                .orElse(distinct.get(distinct.size() - 1));
        findings.add(
                Anomaly.WRONG_BALANCES,
                () -> name(first) + " found " + first.balances() + " and " + name(second) + " found "
                        + second.balances() + ", which no order of the transfers explains: " + transfers(),
                second.operation().index(),
                first.operation().index());
    }

    private String transfers() {
        List<String> all = steps.values().stream()
                .filter(step -> !step.reads())
                .map(step -> name(step) + " moved " + moved(step))
                .toList();
        return all.isEmpty() ? "there were none" : Counted.first(MAX_LISTED, all);
    }

    private static String moved(Step transfer) {
        Map<String, Object> fields = fields(transfer.operation().input());
        return fields.get("amount") + " from " + ValueText.of(fields.get("from")) + " to "
                + ValueText.of(fields.get("to"));
    }

    private static String name(Step step) {
        return "operation " + step.operation().index() + " of "
                + step.operation().client();
    }

    /** Whether some order in real time begins with one of the reads that were open when the first one was answered. */
    private boolean hasOrderInRealTime() {
        List<Interval> all = Interval.of(history).stream()
                .filter(interval -> steps.containsKey(interval.operation().index()))
                .toList();
        int firstAnswer = all.stream()
                .filter(interval -> isRead(interval.operation()))
                .mapToInt(Interval::returned)
                .min()
                .orElse(0);
        List<Interval> begun = all.stream()
                .filter(interval -> isRead(interval.operation()) && interval.invoked() < firstAnswer)
                .toList();
        return begun.stream().anyMatch(first -> {
            List<Interval> withOptional = all.stream()
                    .map(interval -> isRead(interval.operation()) || interval.returned() > first.returned()
                            ? interval
                            : new Interval(interval.operation(), interval.invoked(), Interval.NEVER))
                    .toList();
            Step read = Objects.requireNonNull(steps.get(first.operation().index()));
            return decide(read, withOptional, Math.max(1, maxSteps() / begun.size())) == Answer.LEGAL;
        });
    }

    /** All transfers, none of which must have taken effect, and these reads, as if all had been open at the same time. */
    private List<Interval> inAnyOrder(List<Step> reads) {
        List<Interval> open = new ArrayList<>();
        for (Step step : steps.values()) {
            if (!step.reads()) {
                open.add(new Interval(step.operation(), open.size(), Interval.NEVER));
            }
        }
        int count = open.size() + reads.size();
        for (Step read : reads) {
            open.add(new Interval(read.operation(), open.size(), count + open.size()));
        }
        return open;
    }

    private long maxSteps() {
        return limits.steps() / FRACTION;
    }

    private Answer decide(Step first, List<Interval> operations, long maxSteps) {
        return new SearchDecider<>(new Accounts(first.balances(), steps), maxSteps).decide(operations);
    }

    private static boolean isRead(Operation operation) {
        return operation.f().equals(READ);
    }

    private static Map<String, BigInteger> after(Map<String, BigInteger> balances, Map<String, BigInteger> changes) {
        Map<String, BigInteger> after = new TreeMap<>(balances);
        changes.forEach((account, amount) -> after.merge(account, amount, BigInteger::add));
        return after;
    }
}
