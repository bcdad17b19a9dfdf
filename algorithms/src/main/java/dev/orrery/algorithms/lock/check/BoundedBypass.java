package dev.orrery.algorithms.lock.check;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Bounded bypass: a waiting request is overtaken by at most a given number of later ones (Raynal, Concurrent Programming, 2013,
 * §1.2.4). Requests whose client crashed while waiting are ignored.
 */
public final class BoundedBypass implements HistoryCheck {
    private static final String NAME = "bounded-bypass";

    private final long bound;
    /** By waiting operation: the number of later ones that have overtaken it. */
    private final Map<Integer, Long> passed = new TreeMap<>();

    private long most;
    private long waits;
    private boolean hasQueued;

    /**
     * Creates a check of one run.
     *
     * @param bound the allowed number, at least 1: concurrent requests may overtake each other
     */
    public BoundedBypass(long bound) {
        this.bound = bound;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history) {
        for (History.Event event : history.events()) {
            Operation operation = event.operation();
            if (!waits(operation)) {
                continue;
            }
            if (event.invocation()) {
                waits++;
                hasQueued |= !passed.isEmpty();
                passed.put(operation.index(), 0L);
                continue;
            }
            passed.remove(operation.index());
            if (operation.outcome() == Outcome.OK) {
                for (Map.Entry<Integer, Long> other : passed.entrySet()) {
                    if (other.getKey() < operation.index()
                            && !isAbandoned(history.get(other.getKey()), operation.completedAt(), history)
                            && passes(other) > bound) {
                        return tooMany(history.get(other.getKey()), operation);
                    }
                }
            }
        }
        return waits == 0
                ? CheckResult.inconclusive(NAME, "the lock was never requested")
                : CheckResult.pass(
                                NAME,
                                Counted.of(waits, "request") + ", each overtaken by at most "
                                        + Counted.of(most, "later request"))
                        .notExercisedIf(!hasQueued, "no two requests waited at the same time");
    }

    private static boolean waits(Operation operation) {
        return operation.f().equals("acquire") && operation.outcome() != Outcome.INFO;
    }

    /** Returns whether a request that never ended had a dead or paused client at a time. */
    private static boolean isAbandoned(Operation waiting, long at, History history) {
        return waiting.outcome() == Outcome.OPEN
                && history.faults().stream()
                                .filter(fault -> fault.at() <= at
                                        && fault.f().matches("(start|stop)-(kill|stop|pause)")
                                        && history.affects(fault, waiting.client()))
                                .mapToInt(fault -> fault.f().startsWith("start-") ? 1 : -1)
                                .sum()
                        > 0;
    }

    private long passes(Map.Entry<Integer, Long> other) {
        long times = other.getValue() + 1;
        other.setValue(times);
        most = Math.max(most, times);
        return times;
    }

    private CheckResult tooMany(Operation waiting, Operation last) {
        return CheckResult.fail(
                        NAME,
                        waiting.client() + " requested the lock at " + Durations.format(waiting.invokedAt())
                                + ", and by "
                                + Durations.format(last.completedAt()) + " it had been overtaken by " + (bound + 1)
                                + " later requests; " + bound + " allowed",
                        List.of(waiting.index(), last.index()))
                .ofKind(NAME);
    }
}
