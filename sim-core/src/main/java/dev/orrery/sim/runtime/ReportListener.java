package dev.orrery.sim.runtime;

import dev.orrery.sim.node.NodeId;

/** A listener for what processes report, and for their ends. All times are virtual time in nanoseconds. */
public interface ReportListener {
    /** Called when a node has a new role. */
    void role(NodeId node, String role, long at);

    /** Called when a node's process was killed or stopped. */
    void down(NodeId node, long at);

    /** Called when a node has restarted, or its conditions have changed in another way. */
    void conditionsChanged(long at);

    /** Called when a number that a node reports has changed. */
    void state(NodeId node, String name, long value, long at);

    /** Called when a node reports an event; {@code field} is empty if the event has no number. */
    void note(NodeId node, String event, String field, long value, long at);

    /** Called when the code of a process has reached a rare situation. */
    void reached(String situation);

    /** Reports that a node's disk was wiped, or that the node was removed. */
    void storageLost(NodeId node);
}
