package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Ends a run soon after its transactions are no longer isolated. It compares each answer with a few facts about earlier ones, which takes next to no
 * time. If they do not fit together, it asks the check itself, since the level may allow that.
 */
final class TransactionWatch implements HistoryWatch {
    private final HistoryCheck check;
    /** By key, the longest list that was read. */
    private final Map<Object, LongestRead> lists = new LinkedHashMap<>();
    /** The pairs in which an operation has succeeded, by name and number. */
    private final Map<Object, Boolean> pairs = new LinkedHashMap<>();

    /** The keys and values of writes that their own transaction has overwritten. */
    private final Set<List<?>> intermediate = new LinkedHashSet<>();

    private History history = new History();
    private @Nullable Long total;
    /** The number of operations up to which the check is not asked again. */
    private int patience;

    private boolean violated;

    TransactionWatch(HistoryCheck check) {
        this.check = check;
    }

    /** The longest list that was read of a key, and when reads first returned at least so much. */
    private static final class LongestRead {
        List<?> list = List.of();
        /** By length, in ascending order: the time, and the length. */
        final List<long[]> growth = new ArrayList<>();

        /** Returns whether a read agrees with earlier ones: one of the two lists continues the other, and none that was known before is longer. */
        boolean admits(List<?> read, Operation operation) {
            int common = Math.min(read.size(), list.size());
            boolean continues = common == 0 || Objects.equals(read.get(common - 1), list.get(common - 1));
            int known = growth.size() - 1;
            while (known >= 0 && growth.get(known)[0] >= operation.invokedAt()) {
                known--;
            }
            boolean isFresh = known < 0 || growth.get(known)[1] <= read.size();
            if (continues && read.size() > list.size()) {
                list = read;
                growth.add(new long[] {operation.completedAt(), read.size()});
            }
            return continues && isFresh;
        }
    }

    @Override
    public void begins(History started) {
        history = started;
    }

    @Override
    public void invoked(Operation operation) {}

    @Override
    public void completed(Operation operation) {
        if (operation.outcome() != Outcome.OK || admits(operation) || history.size() < patience) {
            return;
        }
        violated = check.check(history).outcome() == CheckResult.Outcome.FAIL;
        patience = 2 * history.size();
    }

    private boolean admits(Operation operation) {
        Object output = operation.output();
        if (output instanceof Map<?, ?> balances) {
            long sum = 0;
            for (Object balance : balances.values()) {
                sum += balance instanceof Long amount ? amount : 0;
            }
            total = total == null ? Long.valueOf(sum) : total;
            return total == sum;
        }
        if (operation.key() != null && Boolean.TRUE.equals(output)) {
            return pairs.put(List.of(operation.f(), operation.key()), true) == null;
        }
        return !operation.f().equals("txn") || !(output instanceof List<?> steps) || admits(operation, steps);
    }

    private boolean admits(Operation operation, List<?> steps) {
        boolean admits = !readsIntermediateValue(steps);
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i) instanceof List<?> step
                    && "r".equals(step.get(0))
                    && step.get(2) instanceof List<?> read) {
                Object key = Objects.requireNonNullElse(operation.keyOf(step), "");
                admits &= continuesItself(steps, i, step.get(1), read.size())
                        && lists.computeIfAbsent(key, first -> new LongestRead())
                                .admits(read, operation);
            }
        }
        return admits;
    }

    private boolean readsIntermediateValue(List<?> steps) {
        boolean reads = false;
        Map<@Nullable Object, List<?>> written = new LinkedHashMap<>();
        List<List<?>> overwritten = new ArrayList<>();
        for (Object each : steps) {
            if (each instanceof List<?> step && step.size() == 3) {
                List<?> keyAndValue = step.subList(1, 3);
                reads |= "r".equals(step.get(0)) && !intermediate.isEmpty() && intermediate.contains(keyAndValue);
                List<?> earlier = "w".equals(step.get(0)) ? written.put(step.get(1), keyAndValue) : null;
                if (earlier != null) {
                    overwritten.add(earlier);
                }
            }
        }
        intermediate.addAll(overwritten);
        return reads;
    }

    /** Returns whether a read found what the previous one in the same transaction had found, and what it has appended since. */
    private static boolean continuesItself(List<?> steps, int last, @Nullable Object key, int size) {
        int expected = size;
        for (int i = last - 1; i >= 0; i--) {
            List<?> step = (List<?>) steps.get(i);
            if (Objects.equals(step.get(1), key)) {
                if (step.get(2) instanceof List<?> before) {
                    return before.size() == expected;
                }
                expected -= "append".equals(step.get(0)) ? 1 : 0;
            }
        }
        return true;
    }

    @Override
    public boolean isViolated() {
        return violated;
    }
}
