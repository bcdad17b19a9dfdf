package dev.orrery.algorithms.lock.check;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.time.Durations;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * While clients request the lock, one of them acquires it within a time bound. A fault can stall a correct lock, and then cost it another
 * lease, so the default bound starts when the last temporary fault has ended. A lock service without a quorum counts as such a fault even if
 * it never returns. A long stall that never ends is not shown as passed.
 */
public final class DeadlockFree implements HistoryCheck {
    /** The name, among the faults of a history, of a period in which the lock service cannot grant the lock. */
    public static final String NO_QUORUM = "no-quorum";

    private static final String NAME = "deadlock-free";
    private static final int NONE = -1;

    private final long patience;
    private final long suspicious;
    /** The pending requests for the lock. */
    private final NavigableSet<Integer> open = new TreeSet<>();

    /** From each start or end of a fault, the number of temporary faults that are active. The bound starts again at each of these times. */
    private final NavigableMap<Long, Integer> active = new TreeMap<>();

    private int waiting = NONE;
    private long since;

    /** The time of the latest failed request since the last acquisition, or {@link #NONE}. */
    private long failedAt = NONE;

    /** The time of the first request after all others had failed, or {@link #NONE} if another request has failed since. */
    private long resumedAt = NONE;

    private long entries;
    private long longest;

    /**
     * Creates a check that does not pass a run that ends during a long stall.
     *
     * @param patience the bound in nanoseconds, more than 0
     * @param suspicious the length in nanoseconds beyond which an unfinished stall is inconclusive; {@link Long#MAX_VALUE} if the user
     *     has chosen the bound, which then holds regardless of faults
     */
    public DeadlockFree(long patience, long suspicious) {
        this.suspicious = suspicious;
        this.patience = patience;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean hasDeadline() {
        return true;
    }

    @Override
    public CheckResult check(History history) {
        if (suspicious != Long.MAX_VALUE) {
            countTemporary(history);
        }
        for (History.Event event : history.events()) {
            Operation operation = event.operation();
            if (!LockHistory.acquires(operation)) {
                continue;
            }
            long now = event.invocation() ? operation.invokedAt() : operation.completedAt();
            if (event.invocation() && open.isEmpty() && failedAt != NONE) {
                resumedAt = now;
            } else if (!event.invocation() && operation.outcome() != Operation.Outcome.OK) {
                failedAt = now;
                resumedAt = NONE;
            }
            if (isStalled(now)) {
                return stall(history, now, operation.index());
            }
            if (event.invocation()) {
                open.add(operation.index());
                if (waiting == NONE) {
                    waiting = operation.index();
                    since = now;
                }
                continue;
            }
            open.remove(operation.index());
            if (operation.outcome() == Operation.Outcome.OK) {
                entries++;
                failedAt = NONE;
                resumedAt = NONE;
                waiting = open.isEmpty() ? NONE : open.first();
                since = now;
            }
        }
        if (!open.isEmpty() && isStalled(history.lastAt())) {
            return stall(history, history.lastAt(), waiting);
        }
        if (waiting != NONE
                && undisturbed(since, history.lastAt()) > suspicious
                && history.lastAt() - since <= patience) {
            return CheckResult.inconclusive(
                    NAME,
                    "no client acquired the lock from " + Durations.brief(since)
                            + " to the end, but a lease may still expire: set 'duration' above "
                            + Durations.brief(Durations.plus(since, patience)) + lastFault(history));
        }
        if (waiting != NONE && history.lastAt() - since > patience && isCalm(history.lastAt())) {
            return CheckResult.inconclusive(
                    NAME,
                    active.higherKey(since) != null
                            ? "no client acquired the lock from " + Durations.brief(since)
                                    + " to the end, but faults continued: add a 'heal' at least "
                                    + Durations.format(patience) + " before the end"
                            : "the last requests for the lock failed, and the run ended before the next response");
        }
        List<Operation> sections = history.operations().stream()
                .filter(work -> work.workNanos() > 0 && work.outcome() != Operation.Outcome.OPEN)
                .toList();
        if (sections.size() > 1 && sections.stream().noneMatch(work -> work.outcome() == Operation.Outcome.OK)) {
            return CheckResult.inconclusive(
                    NAME,
                    "no critical section was completed: " + sections.get(0).error());
        }
        return entries == 0
                ? CheckResult.inconclusive(NAME, "the lock was never acquired, and no request waited for long")
                : CheckResult.pass(
                                NAME,
                                Counted.of(entries, "acquisition") + "; clients waited for at most "
                                        + Durations.brief(longest) + " without any acquisition")
                        .notExercisedIf(
                                waiting != NONE && history.lastAt() - since > suspicious,
                                "the run ended before the lock had recovered from a fault");
    }

    /** A fault is temporary if it ends, if a heal follows it, or if the run ends before its planned end. */
    private void countTemporary(History history) {
        List<History.Fault> faults = history.effectiveFaults();
        // A start has the same name and description as its end.
        Map<List<String>, Deque<Long>> ends = new LinkedHashMap<>();
        Long heal = null;
        for (int i = faults.size() - 1; i >= 0; i--) {
            History.Fault fault = faults.get(i);
            String kind = fault.f().replaceFirst("^(start|stop)-", "");
            Deque<Long> own = ends.computeIfAbsent(List.of(kind, fault.what()), first -> new ArrayDeque<>());
            active.putIfAbsent(fault.at(), 0);
            heal = kind.equals("heal") ? (Long) fault.at() : heal;
            if (fault.f().startsWith("stop-")) {
                own.push(fault.at());
            } else if (fault.f().startsWith("start-")) {
                boolean lacksQuorum = kind.equals(NO_QUORUM);
                Long end = !own.isEmpty() ? own.pop() : lacksQuorum ? null : heal;
                if (end != null) {
                    active.merge(end, -1, Integer::sum);
                }
                if (end != null || lacksQuorum || history.hasPlannedEnd(fault)) {
                    active.merge(fault.at(), 1, Integer::sum);
                }
            }
        }
        int count = 0;
        for (Map.Entry<Long, Integer> change : active.entrySet()) {
            count += change.getValue();
            change.setValue(count);
        }
    }

    /** Whether the bound is exceeded by now. */
    private boolean isStalled(long now) {
        if (waiting == NONE) {
            return false;
        }
        // The lock may have recovered while no client requested it.
        boolean wasIdle = resumedAt != NONE && resumedAt - failedAt > now - resumedAt;
        long waited = now - (wasIdle ? resumedAt : since);
        longest = Math.max(longest, waited);
        return waited > patience && undisturbed(now - waited, now) > patience;
    }

    /** Returns the longest part of a period in which the bound did not start again, in nanoseconds. */
    private long undisturbed(long from, long to) {
        long most = 0;
        long start = from;
        for (long restart : active.subMap(from, to).keySet()) {
            most = Math.max(most, isCalm(start) ? restart - start : 0);
            start = restart;
        }
        return Math.max(most, isCalm(start) ? to - start : 0);
    }

    private boolean isCalm(long at) {
        Map.Entry<Long, Integer> change = active.floorEntry(at);
        return change == null || change.getValue() <= 0;
    }

    /** Returns the violation. Its first operation dates it, so that is the request at which the bound was exceeded. */
    private CheckResult stall(History history, long at, int late) {
        return CheckResult.fail(
                        NAME,
                        "no client acquired the lock from " + Durations.format(since) + ", when "
                                + history.get(waiting).client() + " requested it, to " + Durations.format(at)
                                + ", which is longer than the " + Durations.format(patience) + " allowed, after "
                                + Counted.of(entries, "acquisition") + lastFault(history),
                        late == waiting ? List.of(waiting) : List.of(late, waiting))
                .ofKind(NAME);
    }

    /** Describes the last fault that began before the stall, which often is its cause. */
    private String lastFault(History history) {
        return history.effectiveFaults().stream()
                .filter(fault -> fault.at() <= since
                        && !fault.f().startsWith("stop-")
                        && !fault.f().endsWith(NO_QUORUM))
                .reduce((earlier, later) -> later)
                .map(fault -> "; the last fault before that, at " + Durations.format(fault.at()) + ": " + fault.what())
                .orElse("");
    }
}
