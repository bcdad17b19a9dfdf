package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.measure.WaitingRequests;
import dev.orrery.scenarios.run.play.CrashRule;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.scenarios.run.play.RunSetup;
import dev.orrery.scenarios.run.play.WorkloadRun;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Availability;
import dev.orrery.sim.check.Convergence;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.check.RecordedFacts;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.fault.FaultInjector;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** The verdict on a {@link WorkloadRun}. */
final class WorkloadJudge implements Judge {
    private final PlayedRun played;
    private final RunSetup setup;
    private final Scenario scenario;
    private final Simulation simulation;
    private final FaultInjector faults;
    private final Map<String, Invariant> invariants;
    private final Rerun rerun;

    WorkloadJudge(PlayedRun played, WorkloadRun run, Rerun rerun) {
        this.played = played;
        setup = played.setup();
        scenario = setup.scenario();
        simulation = setup.simulation();
        faults = setup.faults();
        invariants = run.invariants();
        this.rerun = rerun;
    }

    @Override
    public List<CheckVerdict> checks(Verdicts verdicts, RequestLedger ledger) {
        List<CheckVerdict> checks = verdicts.ofScenario(invariants);
        // The browser build omits the code that judges programs.
        if (scenario.system().isNative() || simulation.exits().stream().anyMatch(exit -> exit.status() != 0)) {
            new ProgramFailures(scenario.system(), simulation, new CrashRule(simulation, faults))
                    .verdict(new ControlRun(setup, rerun), verdicts)
                    .ifPresent(checks::add);
        }
        Heal heal = scenario.faults().heal();
        if (heal != null) {
            WaitingRequests selection = WaitingRequests.of(played);
            List<Request> waiting = selection.of(ledger);
            // The check runs on another thread, which must not access the simulation.
            BiFunction<Long, Long, RecordedFacts> facts = setup.facts();
            StallReason reason = (from, to) -> facts.apply(from, to).inLines(from, to);
            if (hasClients()) {
                checks.add(verdicts.after(
                        heal,
                        StandingCheck.AVAILABILITY,
                        now -> new Availability(
                                heal.at(),
                                heal.convergeWithin(),
                                now,
                                reason,
                                waiting,
                                servesAll() ? selection.withoutLostRaces(waiting) : List.of())));
            }
            if (scenario.system().provider().converges()) {
                checks.add(verdicts.after(
                        heal,
                        StandingCheck.CONVERGENCE,
                        now -> new Convergence(
                                heal.at(),
                                heal.convergeWithin(),
                                now,
                                setup.cluster().disagreements(faults.core()))));
            }
        }
        if (played.end() == RunEnd.STOPPED
                && played.broken() == null
                && checks.stream().allMatch(check -> check.verdict() == Verdict.PASS)) {
            checks.replaceAll(check -> !invariants.containsKey(check.name())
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
                !hasClients() || OperationCounts.of(simulation.history()).ok() > 0;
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
        boolean isRedundant = setup.hooks().electorates().isEmpty()
                ? unhealed.size() == 1
                        && system.hooks()
                                .survivesLossOf(
                                        Math.max(0, system.servers().indexOf(unhealed.get(0))),
                                        system.nodes().size(),
                                        system.options())
                : faults.hasSoundMajority();
        return isRedundant && unhealed.stream().allMatch(server -> simulation.process(server) == null);
    }
}
