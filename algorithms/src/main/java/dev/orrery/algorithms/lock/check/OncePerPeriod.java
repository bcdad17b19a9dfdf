package dev.orrery.algorithms.lock.check;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The check that a scheduled job runs at most once per period. The argument of a {@code try} is the wall-clock time at which its period
 * was due, and each successful {@code try} starts a run. Periods are counted in true time, so that a client whose clock is wrong by whole
 * periods competes for the same periods as the others.
 */
public final class OncePerPeriod implements HistoryCheck {
    /** The name in scenarios. */
    public static final String NAME = "once-per-period";

    private final long period;

    /** Creates the check for a schedule with a period in nanoseconds. */
    public OncePerPeriod(long period) {
        this.period = period;
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Returns true, because a client that a fault delays for longer than the minimum hold runs the job again. */
    @Override
    public boolean hasDeadline() {
        return true;
    }

    /** Returns the runs in a history. A period without a run is included if it was over, or every client had skipped it. Times are nanoseconds. */
    public JobRuns runs(History history, List<LockTerm> terms, long endedAt) {
        Map<Long, JobRuns.Period> periods = new TreeMap<>();
        for (long number = 1; number < endedAt / period; number++) {
            periods.put(number * period, new JobRuns.Period(number * period, List.of(), 0, 0));
        }
        Map<Integer, Operation> jobs = successors(history, "job");
        long allClients =
                history.operations().stream().map(Operation::client).distinct().count();
        attempts(history).forEach((dueAt, attempts) -> {
            List<String> clients = new ArrayList<>();
            long completed = 0;
            long running = 0;
            for (Operation start : successful(attempts)) {
                Operation job = jobs.getOrDefault(start.index(), start);
                clients.add(start.client());
                if (job.f().equals("job") && job.outcome() == Outcome.OK) {
                    completed++;
                } else if (isRunning(job, terms, endedAt)) {
                    running++;
                }
            }
            long finished = attempts.stream()
                    .filter(each -> each.outcome() != Outcome.OPEN)
                    .map(Operation::client)
                    .distinct()
                    .count();
            // In the first period, a client whose clock is behind may not be in the history yet.
            if (!clients.isEmpty() || (dueAt > period && finished == allClients)) {
                periods.put(dueAt, new JobRuns.Period(dueAt, clients, completed, running));
            }
        });
        return new JobRuns(List.copyOf(periods.values()));
    }

    /** Returns whether a run may still complete, given its last operation. A job that is a whole period overdue counts as stuck. */
    private boolean isRunning(Operation last, List<LockTerm> terms, long endedAt) {
        return (last.outcome() == Outcome.OPEN || last.outcome() == Outcome.OK)
                && endedAt - last.invokedAt() - last.workNanos() < period
                && terms.stream()
                        .noneMatch(term -> term.client().equals(last.client())
                                && (term.end() == LockTerm.End.KILLED || term.end() == LockTerm.End.STOPPED)
                                && term.until() >= last.invokedAt());
    }

    /** Returns, by the index of each {@code try}, the client's next operation with a name, up to and including its next {@code try}. */
    private static Map<Integer, Operation> successors(History history, String name) {
        Map<Integer, Operation> successors = new TreeMap<>();
        Map<String, Integer> latestTry = new TreeMap<>();
        for (Operation operation : history.operations()) {
            Integer previous = latestTry.get(operation.client());
            if (previous != null && operation.f().equals(name)) {
                successors.putIfAbsent(previous, operation);
            }
            if (operation.f().equals("try")) {
                latestTry.put(operation.client(), operation.index());
            }
        }
        return successors;
    }

    /** Returns the attempts by the true time at which their period was due. */
    private Map<Long, List<Operation>> attempts(History history) {
        Map<Integer, Operation> nextTries = successors(history, "try");
        Map<Long, List<Operation>> attempts = new TreeMap<>();
        for (Operation operation : history.operations()) {
            if (operation.f().equals("try") && operation.input() instanceof Long scheduled) {
                long dueAt = dueAt(operation);
                Operation next = nextTries.get(operation.index());
                // After a long pause, a client catches up on an earlier period just before it starts the next period.
                boolean catchesUp = scheduled < dueAt && next != null && dueAt(next) == dueAt;
                attempts.computeIfAbsent(catchesUp ? dueAt - period : dueAt, first -> new ArrayList<>())
                        .add(operation);
            }
        }
        return attempts;
    }

    /** Returns the period that the client meant or, if that is more than three quarters of a period away, the nearest period. */
    private long dueAt(Operation attempt) {
        return attempt.input() instanceof Long scheduled && Math.abs(scheduled - attempt.invokedAt()) <= period / 4 * 3
                ? scheduled
                : (attempt.invokedAt() + period / 2) / period * period;
    }

    private static List<Operation> successful(List<Operation> attempts) {
        return attempts.stream().filter(each -> each.outcome() == Outcome.OK).toList();
    }

    @Override
    public CheckResult check(History history) {
        long runs = 0;
        long skipped = 0;
        for (Map.Entry<Long, List<Operation>> entry : attempts(history).entrySet()) {
            List<Operation> ran = successful(entry.getValue());
            if (ran.size() > 1) {
                return duplicate(entry.getKey(), ran);
            }
            if (!ran.isEmpty()) {
                runs++;
                skipped += entry.getValue().stream()
                        .filter(each -> each.outcome() == Outcome.FAIL)
                        .count();
            }
        }
        return CheckResult.pass(
                        NAME,
                        Counted.of(runs, "run") + ", never two in one period; other clients skipped the job "
                                + Counted.of(skipped, "time"))
                .notExercisedIf(runs == 0, "the job never ran")
                .notExercisedIf(skipped == 0, "no second client tried the lock in a period in which the job ran");
    }

    private static CheckResult duplicate(long dueAt, List<Operation> ran) {
        List<String> starts = ran.stream()
                .map(run -> run.client() + " at " + Durations.format(run.completedAt() / 1_000_000 * 1_000_000))
                .toList();
        return CheckResult.fail(
                        NAME,
                        "the job that was due at " + Durations.format(dueAt) + " ran " + ran.size() + " times: on "
                                + String.join(", on ", starts),
                        List.of(ran.get(1).index(), ran.get(0).index()))
                .ofKind(NAME);
    }
}
