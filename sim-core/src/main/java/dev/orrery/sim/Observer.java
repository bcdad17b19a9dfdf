package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * An observer of the roles, numbers and events that processes report, and of their ends. All times are virtual time in nanoseconds.
 */
@API(status = STABLE, since = "0.1.0")
public interface Observer {
    /** Called once, when the observer is added. It may keep the simulation to read more of its state. */
    default void enters(Simulation simulation) {}

    /** Called when a node has a new role. */
    default void role(NodeId node, String role, long at) {}

    /** Called when a node's process was killed or stopped. The node has no role until it reports one again. */
    default void down(NodeId node, long at) {}

    /**
     * Called when a node was restarted, paused or resumed, and when conditions of links began or ended, such as a cut. The observer reads
     * the new state from the simulation.
     */
    default void conditionsChanged(long at) {}

    /** Called when the run is over, after {@link dev.orrery.sim.node.Process#dispose}. Checks of the history and reports follow. */
    default void runEnded() {}

    /** Called when a number that a node reports has changed. */
    default void state(NodeId node, String name, long value, long at) {}

    /** Called when a node reports an event; {@code field} is empty if the event has no number. */
    default void note(NodeId node, String event, String field, long value, long at) {}

    /** Returns an observer that notifies several others, in this order. */
    static Observer all(Observer... observers) {
        return new ObserverList(List.of(observers));
    }
}
