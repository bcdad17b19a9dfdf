package dev.orrery.sim.latency;

import dev.orrery.sim.latency.Wait.Kind;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/** A message that an open operation has caused. The engine reports what happens to it. */
public final class Hop {
    final RequestPath path;

    /** The hop by which the operation reached the node that waits for this message; null if the client waits for it. */
    @Nullable
    Hop parent;

    /** The receiver of a request, or the sender of a response. */
    final NodeId node;

    final boolean isResponse;

    /** The id of the step that sent it. */
    final long step;

    Kind kind = Kind.TRANSIT;

    /** The role of {@link #node}. */
    String role;

    /** The node at which it has arrived, and its role; null before its arrival. */
    @Nullable
    NodeId queuedAt;

    String queueRole = "";

    /** The nanoseconds of the current wait that this hop has been charged. */
    long nanos;

    /** The number of hops that its receiver waits for. */
    int children;

    /** Whether the operation still waits for it. */
    boolean isOpen = true;

    Hop(RequestPath path, @Nullable Hop parent, NodeId node, String role, boolean isResponse, long step) {
        this.path = path;
        this.parent = parent;
        this.node = node;
        this.role = role;
        this.isResponse = isResponse;
        this.step = step;
    }

    /** Records that the message has arrived at a node with a role, which has yet to handle it. */
    public void arrived(NodeId receiver, String receiverRole) {
        if (kind != Kind.UNANSWERED) {
            path.change(this, Kind.QUEUED, isResponse ? role : receiverRole);
            queuedAt = receiver;
            queueRole = receiverRole;
        }
    }

    /** Records that the message will not be handled. */
    public void lost(Kind how, boolean isReceiverDown) {
        if (kind != Kind.UNANSWERED) {
            path.change(this, how, isReceiverDown && !isResponse ? RequestPath.DOWN : role);
        }
    }

    /** Returns whether its receiver has the request. */
    boolean isReceived() {
        return kind == Kind.UNANSWERED;
    }
}
