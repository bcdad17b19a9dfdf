package dev.orrery.scenarios.run.play;

import dev.orrery.sim.SimulationException;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.engine.RunEnd;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.workload.Clients;
import dev.orrery.sim.workload.RetryLog;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run whose simulation has ended, but that has not been judged yet.
 *
 * @param broken the exception that ended the run; null if there was none
 */
public record PlayedRun(
        RunSetup setup, RunKind kind, RunEnd end, @Nullable SimulationException broken) {
    public List<NodeId> clients() {
        return kind.clients().map(Clients::ids).orElse(List.of());
    }

    public RetryLog retries() {
        return kind.clients().map(Clients::retries).orElseGet(RetryLog::new);
    }

    /** Returns the linearization points that the system reports; empty if checks may not use them. */
    public Witness witness() {
        return setup.options().blind()
                ? Witness.NONE
                : kind.clients().map(Clients::witness).orElse(Witness.NONE);
    }
}
