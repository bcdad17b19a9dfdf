package dev.orrery.sim.runtime;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;

/** A process that learns when the process of a server ends while it waits for that server. */
public interface ConnectedProcess {
    /** Returns whether it waits for a server, and so needs a {@link ConnectionReset}. */
    boolean isWaitingFor(NodeId server);

    /** The message with which a machine closes the connections of a process that has ended. */
    record ConnectionReset() implements Message {}
}
