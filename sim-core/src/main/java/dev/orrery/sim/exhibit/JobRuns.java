package dev.orrery.sim.exhibit;

import java.util.List;

/**
 * The runs of a scheduled job.
 *
 * @param periods the periods in which the job ran, and those in which it can no longer run, in order
 */
public record JobRuns(List<Period> periods) implements LockUsage {
    /** Copies the list. */
    public JobRuns {
        periods = List.copyOf(periods);
    }

    /**
     * One period of the schedule.
     *
     * @param dueAt the true time at which the job was due, in nanoseconds
     * @param clients the clients that started the job, in order
     * @param completed the number of these runs that completed
     * @param running the number of these runs that were still in progress when the simulation ended
     */
    public record Period(long dueAt, List<String> clients, long completed, long running) {
        /** Copies the list. */
        public Period {
            clients = List.copyOf(clients);
        }
    }

    /** Returns the periods that were due between two times in nanoseconds, both included. */
    public JobRuns between(long from, long until) {
        return new JobRuns(periods.stream()
                .filter(period -> period.dueAt() >= from && period.dueAt() <= until)
                .toList());
    }

    /** Returns the time at which the last period of a whole run was due, if a client might still have started its job; otherwise -1. */
    public long undecidedSince(long endedAt) {
        for (Period first : periods) {
            if (first.dueAt() > 0) {
                long last = endedAt / first.dueAt() * first.dueAt();
                return last > 0 && last < endedAt && between(last, last).periods.isEmpty() ? last : -1;
            }
        }
        return -1;
    }

    /** Returns the number of runs that started. */
    public long runs() {
        return periods.stream().mapToLong(period -> period.clients().size()).sum();
    }

    /** Returns the number of runs that completed. */
    public long completed() {
        return periods.stream().mapToLong(Period::completed).sum();
    }

    /** Returns the number of runs that were still in progress when the simulation ended. */
    public long running() {
        return periods.stream().mapToLong(Period::running).sum();
    }

    /** Returns the number of runs after the first run of their period. */
    public long duplicates() {
        return runs()
                - periods.stream().filter(period -> !period.clients().isEmpty()).count();
    }

    /** Returns the number of periods without a run that completed or is still in progress. */
    public long missed() {
        return periods.stream()
                .filter(period -> period.completed() + period.running() == 0)
                .count();
    }
}
