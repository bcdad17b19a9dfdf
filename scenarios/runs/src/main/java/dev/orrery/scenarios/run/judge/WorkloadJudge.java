package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.play.Course;
import dev.orrery.scenarios.run.play.FaultRecord;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Availability;
import dev.orrery.sim.check.Convergence;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** The verdict on a run with built-in clients. */
final class WorkloadJudge implements Judge {
    private final PlayedRun played;
    private final Scenario scenario;

    private final Course.OfWorkload course;
    private final Rerun rerun;

    WorkloadJudge(PlayedRun played, Course.OfWorkload course, Rerun rerun) {
        this.played = played;

        scenario = played.scenario();

        this.course = course;
        this.rerun = rerun;
    }

    @Override
    public List<CheckVerdict> checks(Verdicts verdicts, MeasuredRequests requests) {
        List<CheckVerdict> checks = verdicts.ofScenario(course);
        new ProgramFailures(played)
                .verdict(new ControlRun(played, rerun), verdicts)
                .ifPresent(checks::add);
        Heal heal = scenario.faults().heal();
        if (heal != null) {
            healChecks(heal, played, course, requests)
                    .forEach((name, check) -> checks.add(verdicts.after(heal, name, check)));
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

    /** Returns the checks of the time after a heal. Each function receives the end of the run in nanoseconds. */
    static Map<StandingCheck, LongFunction<HistoryCheck>> healChecks(
            Heal heal, PlayedRun played, Course.OfWorkload course, MeasuredRequests requests) {
        Map<StandingCheck, LongFunction<HistoryCheck>> checks = new LinkedHashMap<>();
        if (played.scenario().workload().hooks().hasClients()) {
            checks.put(
                    StandingCheck.AVAILABILITY,
                    now -> new Availability(
                            heal.at(),
                            heal.convergeWithin(),
                            now,
                            (from, to) -> played.facts().inLines(from, to),
                            requests.attempts(),
                            servesAll(played) ? requests.withoutLostRaces() : List.of()));
        }
        if (played.scenario().system().provider().converges()) {
            checks.put(
                    StandingCheck.CONVERGENCE,
                    now -> new Convergence(heal.at(), heal.convergeWithin(), now, course.disagreements()));
        }
        return checks;
    }

    @Override
    public RunOutcome outcome(
            List<CheckVerdict> checks, List<Threshold> thresholds, String expected, boolean interrupted) {
        return RunOutcome.of(checks, thresholds, hasWorked(played), expected, interrupted);
    }

    /** Returns whether an operation from before the scenario's duration succeeded, or the run has no clients. */
    static boolean hasWorked(PlayedRun played) {
        return !played.scenario().workload().hooks().hasClients()
                || played.history().operations().stream()
                        .anyMatch(operation -> operation.outcome() == Operation.Outcome.OK
                                && operation.intendedAt() <= played.scenario().duration());
    }

    /** Returns whether no client or key can depend on a server that the heal left out. A faulty server that still runs can keep its clients. */
    private static boolean servesAll(PlayedRun played) {
        FaultRecord faults = played.faults();
        List<NodeId> unhealed = faults.unhealed();
        if (unhealed.isEmpty()) {
            return true;
        }
        SystemSpec system = played.scenario().system();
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
