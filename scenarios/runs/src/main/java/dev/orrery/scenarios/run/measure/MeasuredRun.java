package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.observe.NoteRecorder;
import dev.orrery.scenarios.run.observe.RoleOverlap;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.LockUsage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of this stage: a played run with its measurements.
 *
 * @param lock how the clients used a lock; null if they used none
 *
 */
public record MeasuredRun(
        PlayedRun played,
        MeasuredRequests requests,
        @Nullable LockUsage lock,
        MetricValues metrics) {

    /** Measures a run. */
    public static MeasuredRun of(PlayedRun played) {
        WorkloadSpec workload = played.scenario().workload();
        LockUsage lock = workload.hooks()
                .lockUsage(
                        workload.options(),
                        played.history(),
                        played.system().hooks().lockTerms(),
                        played.endedAt());
        return of(played, MeasuredRequests.of(played, lock), lock);
    }

    private static MeasuredRun of(PlayedRun played, MeasuredRequests requests, @Nullable LockUsage lock) {
        return new MeasuredRun(
                played,
                requests,
                lock,
                new MetricValues(played, requests, played.roles().notes(), lock));
    }

    /** Measures a later record of this run. If it has the same record of the clients, their measurements stay. */
    @SuppressWarnings("ReferenceEquality") // Comparing all requests would cost as much as measuring them.
    public MeasuredRun updated(PlayedRun later) {
        return later.clients() == played.clients() ? of(later, requests, lock) : of(later);
    }

    /** Returns how the clients used a lock, without the periods of a job that were due after the scenario's duration. */
    public @Nullable LockUsage measuredLock() {
        return lock instanceof JobRuns job ? job.between(0, played.scenario().duration() - 1) : lock;
    }

    /** Returns the values of all metrics, even those without a threshold, given a recorder that observed the run. */
    public MetricValues metrics(NoteRecorder observer) {
        return new MetricValues(played, requests, observer, lock);
    }

    /** Returns the times in which several nodes were leaders or held a lock, given the verdicts on the thresholds. */
    public List<RoleOverlap.Overlap> overlaps(List<RunResult.Threshold> thresholds) {

        List<RoleOverlap.Overlap> overlaps = new ArrayList<>();
        // Separate groups each elect their own leader.
        if (played.roles().isOneGroup()) {
            played.roles()
                    .notes()
                    .leaders()
                    .noticeable(played.endedAt(), thresholds)
                    .ifPresent(overlaps::add);
        }
        played.roles()
                .notes()
                .holders()
                .noticeable(played.endedAt(), thresholds)
                .ifPresent(overlaps::add);
        return overlaps;
    }
}
