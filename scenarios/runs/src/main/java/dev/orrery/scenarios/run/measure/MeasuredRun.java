package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.observe.NoteRecorder;
import dev.orrery.scenarios.run.observe.RoleOverlap;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.scenarios.run.play.RunSetup;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LockUsage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of this stage: a played run with its measurements.
 *
 * @param lock how the clients used a lock; null if they used none
 * @param balance the load of the ring; null if there is none, or if neither a report nor a threshold needs it
 */
public record MeasuredRun(
        PlayedRun played,
        MeasuredRequests requests,
        @Nullable LockUsage lock,
        @Nullable LoadBalance balance,
        MetricValues metrics,
        ReportFigures figures) {

    /** Measures a run. Call this once. */
    public static MeasuredRun of(PlayedRun played) {
        RunSetup setup = played.setup();
        WorkloadSpec workload = setup.scenario().workload();
        LockUsage lock = workload.hooks()
                .lockUsage(
                        workload.options(),
                        setup.simulation().history(),
                        setup.hooks().lockTerms(),
                        setup.simulation().now());
        MeasuredRequests requests = MeasuredRequests.of(played, lock);
        ReportFigures figures = ReportFigures.of(played, requests);
        boolean needsBalance = setup.options().reports()
                || setup.scenario().thresholds().stream()
                        .anyMatch(limit -> limit.metric().kind().isBalance());
        LoadBalance balance = needsBalance ? setup.hooks().balance() : null;
        MetricValues metrics = new MetricValues(played, requests, setup.notes(), balance, lock);
        return new MeasuredRun(played, requests, lock, balance, metrics, figures);
    }

    /** Returns the values of all metrics, even those without a threshold, given a recorder that observed the run. */
    public MetricValues metrics(NoteRecorder observer) {
        return new MetricValues(
                played, requests, observer, played.setup().hooks().balance(), lock);
    }

    /** Returns the times in which several nodes were leaders or held a lock, given the verdicts on the thresholds. */
    public List<RoleOverlap.Overlap> overlaps(List<RunResult.Threshold> thresholds) {
        RunSetup setup = played.setup();
        List<RoleOverlap.Overlap> overlaps = new ArrayList<>();
        // Separate groups each elect their own leader.
        if (MetricValues.isOneGroup(setup.cluster())) {
            setup.notes()
                    .leaders()
                    .noticeable(setup.simulation().now(), thresholds)
                    .ifPresent(overlaps::add);
        }
        setup.notes().holders().noticeable(setup.simulation().now(), thresholds).ifPresent(overlaps::add);
        return overlaps;
    }
}
