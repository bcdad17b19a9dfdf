package dev.orrery.scenarios.run;

import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.RequestLedger;
import java.util.List;

/** A run in which a test's code starts the nodes, injects the faults and makes the assertions. */
record ScriptRun(RunSetup setup, Script script, Stage stage) implements RunKind {
    @Override
    public List<String> plannedClients() {
        return List.of();
    }

    @Override
    public RunEnd play() {
        setup.recordProvenance();
        return stage.play(script);
    }

    @Override
    public List<NodeId> systemNodes() {
        return setup.simulation().nodes();
    }

    @Override
    public List<CheckVerdict> checks(Verdicts verdicts, RequestLedger ledger) {
        return List.of(stage.verdict());
    }

    @Override
    public RunOutcome outcome(
            List<CheckVerdict> checks, List<Threshold> thresholds, String expected, boolean interrupted) {
        return RunOutcome.ofScript(checks, interrupted);
    }
}
