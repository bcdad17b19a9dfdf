package dev.orrery.sim.trace;

import dev.orrery.sim.node.NodeId;
import java.util.List;

/**
 * A fault in a trace.
 *
 * @param id an ID that is unique within the run, such as {@code f1}
 * @param op its kind in the scenario language, such as {@code partition}
 * @param what a human-readable description
 * @param nodes the affected nodes
 * @param groups the groups of a partition; empty for other faults
 * @param until the end time in virtual nanoseconds; equal to the start time for an instantaneous fault, or {@link #OPEN} if the end is
 *     unknown
 */
public record TracedFault(
        String id, String op, String what, List<NodeId> nodes, List<List<NodeId>> groups, long until) {
    /** The end time of a fault whose duration is unknown. */
    public static final long OPEN = -1;

    public TracedFault {
        nodes = List.copyOf(nodes);
        groups = List.copyOf(groups);
    }

    /** Creates a fault other than a partition. */
    public TracedFault(String id, String op, String what, List<NodeId> nodes, long until) {
        this(id, op, what, nodes, List.of(), until);
    }
}
