package dev.orrery.algorithms.statemachine.check;

import dev.orrery.algorithms.statemachine.Replica;
import dev.orrery.sim.check.BundledInvariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** An invariant that compares replicas with each other from time to time, not after each event. */
abstract class ReplicaInvariant extends BundledInvariant {
    private final String name;
    private final Map<NodeId, Replica> up = new TreeMap<>();

    ReplicaInvariant(String name) {
        this.name = name;
    }

    /** Returns the replicas that are up. */
    final Map<NodeId, Replica> up() {
        return Collections.unmodifiableMap(up);
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public int parts() {
        return 0;
    }

    @Override
    public final boolean concerns(Process process) {
        return process instanceof Replica;
    }

    @Override
    public final void booted(NodeId node, Process process) {
        if (process instanceof Replica replica) {
            up.put(node, replica);
        }
    }

    @Override
    public final void crashed(NodeId node) {
        up.remove(node);
    }
}
