package dev.orrery.services;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.run.advise.Adviser;
import dev.orrery.scenarios.run.judge.Judge;
import dev.orrery.scenarios.run.judge.JudgedRun;
import dev.orrery.scenarios.run.judge.Rerun;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.ProcessExit;
import dev.orrery.sim.request.Outages.Outage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The record of how far a run with services got. Times are in nanoseconds.
 *
 * @param failure why the run ended early; null if nothing failed
 * @param unseenPaths the paths that the failed program looked for, but that are not mounted
 * @param readyAt when the services were first ready; -1 if they never were
 * @param ranUntil when the command {@code run} finished; -1 if it did not
 * @param hasTestPassed whether all commands of the test have succeeded
 * @param isComplete whether all phases have succeeded
 * @param lateExits the exits after the test had passed
 * @param downAfterFault the exits with status 0 that followed a fault, and after which the program stayed down
 * @param takenRoles the roles that any node has had
 * @param history what the test recorded; null if the scenario names no such file
 */
record ServiceCourse(
        @Nullable Failure failure,
        String unseenPaths,
        long readyAt,
        long ranUntil,
        boolean hasTestPassed,
        boolean isComplete,
        List<ProcessExit> lateExits,
        List<ProcessExit> downAfterFault,
        Set<String> takenRoles,
        @Nullable TestHistory history)
        implements Judge.Source, Adviser {

    /** The reason why the run ended early. */
    record Failure(StandingCheck check, String message, NodeId node, long at) {}

    @Override
    public Judge judge(PlayedRun played, Rerun rerun) {
        return new ServiceJudge(played, this, rerun);
    }

    /** Considers only the requests after the last fault, because the test stops before the services are healed and verified. */
    @Override
    public Optional<Outage> finalOutage(MeasuredRun run) {
        long until = run.requests().ledger().until();
        boolean isVerified = run.played().history().operations().stream()
                .anyMatch(operation -> operation.invokedAt() > until && operation.outcome() == Operation.Outcome.OK);
        return isVerified
                ? Optional.empty()
                : run.requests()
                        .between(Math.min(run.played().faults().endedAt(), until), until)
                        .outages()
                        .finalOutage();
    }

    @Override
    public List<FaultWarning> warnings(JudgedRun judged) {
        return ServiceWarnings.of(this, judged);
    }

    @Override
    public @Nullable String programNotice(JudgedRun judged) {
        return ServiceWarnings.unseenPaths(this, judged.failsWithoutFaults());
    }
}
