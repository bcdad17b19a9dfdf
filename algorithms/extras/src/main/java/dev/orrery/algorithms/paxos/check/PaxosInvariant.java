package dev.orrery.algorithms.paxos.check;

import dev.orrery.algorithms.paxos.PaxosState;
import dev.orrery.sim.check.BundledInvariant;
import dev.orrery.sim.explore.Fingerprinted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import org.jspecify.annotations.Nullable;

/** An invariant of the agents of Paxos; all other processes are ignored. */
abstract class PaxosInvariant extends BundledInvariant implements Fingerprinted {

    /** Checks an agent after an event; returns the violation, or null. */
    abstract @Nullable String check(NodeId node, PaxosState state);

    @Override
    public final boolean concerns(Process process) {
        return process instanceof PaxosState;
    }

    @Override
    public final @Nullable String afterEvent(NodeId node, Process process) {
        return check(node, (PaxosState) process);
    }

    /** Checks the last state of an agent that is killed while it sends messages, since others may have received some. */
    @Override
    public final @Nullable String ending(NodeId node, Process process) {
        return check(node, (PaxosState) process);
    }
}
