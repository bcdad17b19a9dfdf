package dev.orrery.scenarios.run;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.sim.check.Availability;
import dev.orrery.sim.check.Convergence;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.util.List;
import java.util.stream.IntStream;

/** A run in which built-in clients send a workload to the servers for the scenario's duration. */
record WorkloadRun(RunSetup setup) implements RunKind {
    @Override
    public List<String> plannedClients() {
        return IntStream.rangeClosed(1, setup.scenario.workload().load().clients())
                .mapToObj(client -> "c" + client)
                .toList();
    }

    @Override
    public RunEnd play() {
        if (setup.options.reports() && setup.scenario.system().isNative()) {
            setup.keepLog();
        }
        setup.recordProvenance();
        setup.faults().start(setup.scenario.faults());
        setup.addInvariants();
        setup.addServers();
        setup.addClients();
        return setup.runForDuration();
    }

    @Override
    public List<NodeId> systemNodes() {
        return setup.scenario.system().servers();
    }

    @Override
    public List<CheckVerdict> checks(Verdicts verdicts, RequestLedger ledger) {
        List<CheckVerdict> checks = verdicts.ofScenario();
        // The browser build omits the code that judges programs.
        if (setup.scenario.system().isNative()
                || setup.simulation().exits().stream().anyMatch(exit -> exit.status() != 0)) {
            new ProgramFailures(
                            setup.scenario.system(),
                            setup.simulation(),
                            new CrashRule(setup.simulation(), setup.faults()))
                    .verdict(new ControlRun(setup), verdicts)
                    .ifPresent(checks::add);
        }
        Heal heal = setup.scenario.faults().heal();
        if (heal != null) {
            WaitingRequests selection = setup.waiting();
            List<Request> waiting = selection.of(ledger);
            checks.add(verdicts.after(
                    heal,
                    StandingCheck.AVAILABILITY,
                    now -> new Availability(
                            heal.at(),
                            heal.convergeWithin(),
                            now,
                            setup.stallReason(),
                            waiting,
                            servesAll() ? selection.withoutLostRaces(waiting) : List.of())));
            if (setup.scenario.system().provider().converges()) {
                checks.add(verdicts.after(
                        heal,
                        StandingCheck.CONVERGENCE,
                        now -> new Convergence(
                                heal.at(),
                                heal.convergeWithin(),
                                now,
                                setup.cluster().disagreements(setup.faults().core()))));
            }
        }
        return checks;
    }

    @Override
    public RunOutcome outcome(
            List<CheckVerdict> checks, List<Threshold> thresholds, String expected, boolean interrupted) {
        return RunOutcome.of(
                checks, thresholds, OperationCounts.of(setup.simulation().history()), expected, interrupted);
    }

    @Override
    public List<FaultWarning> warnings() {
        return FaultReport.warnings(setup, setup.simulation().now() >= setup.scenario.duration());
    }

    /** Returns whether no client or key can depend on a server that the heal left out. A faulty server that still runs can keep its clients. */
    private boolean servesAll() {
        List<NodeId> unhealed = setup.faults().unhealed();
        if (unhealed.isEmpty()) {
            return true;
        }
        SystemSpec system = setup.scenario.system();
        boolean isRedundant = setup.cluster().electorates().isEmpty()
                ? unhealed.size() == 1
                        && system.provider()
                                .survivesLossOf(
                                        Math.max(0, system.servers().indexOf(unhealed.get(0))),
                                        system.nodes().size(),
                                        system.options())
                : setup.faults().hasSoundMajority();
        return isRedundant
                && unhealed.stream().allMatch(server -> setup.simulation().process(server) == null);
    }
}
