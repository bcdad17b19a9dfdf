package dev.orrery.sim.fault;

import dev.orrery.sim.node.NodeId;
import java.util.List;

/**
 * A fault that happened in a run.
 *
 * @param id {@code f1}, {@code f2}, … in order of start time
 * @param planned the same fault as part of a plan without random choices: with its absolute time, its sampled duration, and the names of
 *     its targets
 * @param at start time in virtual nanoseconds
 * @param until end time in virtual nanoseconds; equal to {@code at} if it was instantaneous, and {@link #NEVER} if it did not end during
 *     the run
 * @param nodes the affected nodes
 * @param what a human-readable description, such as {@code n1 is cut off from n2 and n3}
 */
public record ExecutedFault(String id, PlannedFault planned, long at, long until, List<NodeId> nodes, String what) {
    /** The end time of a fault that did not end. */
    public static final long NEVER = -1;

    /** Creates a record from a copy of the list. */
    public ExecutedFault {
        nodes = List.copyOf(nodes);
    }

    /** Returns whether the fault may have corrupted or wiped durable data, which can show at any later time. */
    public boolean corrupts() {
        return planned.fault().action().behaviour().damage().compareTo(PermanentDamage.Degree.DAMAGED) >= 0;
    }

    /** Returns whether the fault has a planned end. */
    public boolean isTemporary() {
        return planned.length() != null
                || (planned.fault().action() instanceof ProcessFault.Shutdown kill && kill.restartAfter() != null);
    }

    /** Returns whether the system still suffers from the fault: it is active, or it has changed data or a clock, or removed a server. */
    public boolean remains() {
        FaultAction action = planned.fault().action();
        return until == NEVER
                || corrupts()
                || action instanceof ClockFault.Jump
                || action instanceof MembershipFault.RemoveNode
                || action instanceof MembershipFault.ReplaceNode;
    }

    /** Returns the end time in virtual nanoseconds, or {@code Long.MAX_VALUE} if the fault did not end. */
    public long activeUntil() {
        return until == NEVER ? Long.MAX_VALUE : until;
    }
}
