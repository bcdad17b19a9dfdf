package dev.orrery.algorithms.lock.system;

import dev.orrery.algorithms.lock.check.DeadlockFree;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.history.History;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.NodeConditions;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The recorder of the periods in which a lock service has no quorum. They are part of the history, so that a later check of it agrees with the run. */
final class QuorumRecorder implements Observer {
    private final BooleanSupplier hasQuorum;
    private @Nullable History history;
    private boolean isLost;

    QuorumRecorder(BooleanSupplier hasQuorum) {
        this.hasQuorum = hasQuorum;
    }

    @Override
    public void enters(Simulation simulation) {
        history = simulation.history();
    }

    @Override
    public void down(NodeId node, long at) {
        conditionsChanged(at);
    }

    @Override
    public void role(NodeId node, String role, long at) {
        if (isLost || role.equals(NodeConditions.HALTED)) {
            conditionsChanged(at);
        }
    }

    @Override
    public void conditionsChanged(long at) {
        if (history != null && hasQuorum.getAsBoolean() == isLost) {
            isLost = !isLost;
            history.fault((isLost ? "start-" : "stop-") + DeadlockFree.NO_QUORUM, "the lock service has no quorum", at);
        }
    }
}
