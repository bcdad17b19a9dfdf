package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * The identity of a node in a simulation, which is the same for all its incarnations.
 *
 * <p>Servers have the lowest indices, followed by clients. A node added during the run gets the next free index. An index is never reused.
 *
 * @param index index from 0, without gaps, so that it can be used for arrays
 * @param name name in scenarios, traces and reports, such as {@code n1}; unique in its simulation
 */
@API(status = STABLE, since = "0.1.0")
public record NodeId(int index, String name) implements Comparable<NodeId> {
    public NodeId {
        if (index < 0) {
            throw new IllegalArgumentException("node index must be at least 0, not " + index);
        }
        if (name.isEmpty()) {
            throw new IllegalArgumentException("node name must not be empty");
        }
    }

    @Override
    public int compareTo(NodeId other) {
        return Integer.compare(index, other.index);
    }

    /** Compares names too, because ids of different simulations may have the same index. */
    @Override
    public boolean equals(Object other) {
        return other instanceof NodeId id && id.index == index && id.name.equals(name);
    }

    @Override
    public int hashCode() {
        return index;
    }

    @Override
    public String toString() {
        return name;
    }
}
