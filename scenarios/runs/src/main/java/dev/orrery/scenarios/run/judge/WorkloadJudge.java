package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.play.Course;
import dev.orrery.scenarios.run.play.FaultRecord;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Availability;
import dev.orrery.sim.check.Convergence;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.node.NodeId;
import java.util.List;

/** The verdict on a run with built-in clients. */
final class WorkloadJudge implements Judge {
    private final PlayedRun played;
    private final Scenario scenario;
    private final FaultRecord faults;
    private final Course.OfWorkload course;
    private final Rerun rerun;

    WorkloadJudge(PlayedRun played, Course.OfWorkload course, Rerun rerun) {
        this.played = played;

        scenario = played.scenario();

        faults = played.faults();
        this.course = course;
        this.rerun = rerun;
    }

    @Override
    public List<CheckVerdict> checks(Verdicts verdicts, MeasuredRequests requests) {
        List<CheckVerdict> checks = verdicts.ofScenario(course);
        // The browser build omits the code that judges programs.
        if (scenario.system().isNative() || played.programs().exits().stream().anyMatch(exit -> exit.status() != 0)) {
            new ProgramFailures(played)
                    .verdict(new ControlRun(played, rerun), verdicts)
                    .ifPresent(checks::add);
        }
        Heal heal = scenario.faults().heal();
        if (heal != null) {

            StallReason reason = played.facts()::inLines;
            if (hasClients()) {
                checks.add(verdicts.after(
                        heal,
                        StandingCheck.AVAILABILITY,
                        now -> new Availability(
                                heal.at(),
                                heal.convergeWithin(),
                                now,
                                reason,
                                requests.attempts(),
                                servesAll() ? requests.withoutLostRaces() : List.of())));
            }
            if (scenario.system().provider().converges()) {
                checks.add(verdicts.after(
                        heal,
                        StandingCheck.CONVERGENCE,
                        now -> new Convergence(heal.at(), heal.convergeWithin(), now, course.disagreements())));
            }
        }
        if (played.end() == RunEnd.STOPPED
                && played.broken() == null
                && checks.stream().allMatch(check -> check.verdict() == Verdict.PASS)) {
            checks.replaceAll(check -> !course.invariants().containsKey(check.name())
                    ? new CheckVerdict(
                            check.name(),
                            Verdict.INCONCLUSIVE,
                            "a watch ended the run early, but its check found no violation: fix the check, or use --keep-going",
                            null,
                            null,
                            List.of())
                    : check);
        }
        return checks;
    }

    @Override
    public RunOutcome outcome(
            List<CheckVerdict> checks, List<Threshold> thresholds, String expected, boolean interrupted) {
        boolean hasWorked =
                !hasClients() || OperationCounts.of(played.history()).ok() > 0;
        return RunOutcome.of(checks, thresholds, hasWorked, expected, interrupted);
    }

    private boolean hasClients() {
        return scenario.workload().hooks().hasClients();
    }

    /** Returns whether no client or key can depend on a server that the heal left out. A faulty server that still runs can keep its clients. */
    private boolean servesAll() {
        List<NodeId> unhealed = faults.unhealed();
        if (unhealed.isEmpty()) {
            return true;
        }
        SystemSpec system = scenario.system();
        boolean isRedundant = played.system().hooks().electorates().isEmpty()
                ? unhealed.size() == 1
                        && system.hooks()
                                .survivesLossOf(
                                        Math.max(0, system.servers().indexOf(unhealed.get(0))),
                                        system.nodes().size(),
                                        system.options())
                : faults.hasSoundMajority();
        return isRedundant && played.system().down().containsAll(unhealed);
    }
}
