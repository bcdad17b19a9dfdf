package dev.orrery.scenarios.run.play;

import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.node.NodeId;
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
    public Course course() {
        return stage.course();
    }

    @Override
    public boolean hadTimeForFaults() {
        return stage.isComplete();
    }

    @Override
    public List<NodeId> systemNodes() {
        return setup.simulation().nodes();
    }
}
