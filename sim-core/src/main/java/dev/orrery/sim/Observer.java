package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * An observer of the roles, state values and events that processes report, and of process termination. All times are in virtual
 * nanoseconds.
 */
@API(status = STABLE, since = "0.1.0")
public interface Observer {
    /** Called once, when the observer is added. The observer may keep a reference to the simulation to read its state later. */
    default void enters(Simulation simulation) {}

    /** Called when a node has a new role. */
    default void role(NodeId node, String role, long at) {}

    /** Called when a node's process was killed or stopped. The node has no role until it reports one again. */
    default void down(NodeId node, long at) {}

    /**
     * Called when a node restarts, pauses or resumes, and when a link condition such as a partition starts or ends. The observer can read
     * the new state from the simulation.
     */
    default void conditionsChanged(long at) {}

    /** Called when a node's disk was wiped, or the node was removed. */
    @API(status = API.Status.INTERNAL)
    default void storageLost(NodeId node) {}

    /** Called when the run is over, after {@link dev.orrery.sim.node.Process#dispose}. History checks and reports run afterwards. */
    default void runEnded() {}

    /** Called when a state value that a node reports has changed. */
    default void state(NodeId node, String name, long value, long at) {}

    /** Called when a node reports an event; {@code field} is empty if the event has no number. */
    default void note(NodeId node, String event, String field, long value, long at) {}

    /** Returns an observer that notifies the given observers in order. */
    static Observer all(Observer... observers) {
        return new ObserverList(List.of(observers));
    }
}
