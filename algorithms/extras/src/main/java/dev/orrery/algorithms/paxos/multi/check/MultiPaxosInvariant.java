package dev.orrery.algorithms.paxos.multi.check;

import dev.orrery.algorithms.paxos.multi.MultiPaxosState;
import dev.orrery.sim.check.BundledInvariant;
import dev.orrery.sim.node.Process;

/** An invariant of Multi-Paxos servers; all other processes are ignored. */
abstract class MultiPaxosInvariant extends BundledInvariant {

    @Override
    public final boolean concerns(Process process) {
        return process instanceof MultiPaxosState;
    }
}
