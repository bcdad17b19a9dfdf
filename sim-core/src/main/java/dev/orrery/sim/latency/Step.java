package dev.orrery.sim.latency;

import org.jspecify.annotations.Nullable;

/** An event in a causal chain, and the reason for the time that has passed since the event that caused it. */
public final class Step {
    /** The position among all steps, from 1. It orders the steps of one instant. */
    final long id;

    /** The virtual time in nanoseconds. */
    final long at;

    final int node;

    /** The reason for the time since {@link #parent}. */
    LatencyPart part;

    /** The step that caused this step; null if there is none, or if it happened before all open operations. */
    @Nullable
    Step parent;

    /** The latest step of a client in this chain, which sent the request that the chain works on; null if there is none. */
    @Nullable
    Step attempt;

    /** For a step of a client, the client's open operation. */
    @Nullable
    OpenOperation operation;

    /** For a step of a client, the earlier step whose request it sends again. */
    @Nullable
    Step retryOf;

    /** For a step of a client, the id of the step that received the first response to it; 0 if there is none yet. */
    long response;

    /** The virtual time in nanoseconds since which the node is a leader; 0 if it is none. */
    long leaderSince;

    /** The name of the timer that fired in this step; empty if none did. */
    String timer = "";

    Step(long id, long at, int node, LatencyPart part, @Nullable Step parent) {
        this.id = id;
        this.at = at;
        this.node = node;
        this.part = part;
        this.parent = parent;
    }

    /** Returns whether a request of this operation started the chain, and not another operation or a periodic timer. */
    boolean belongsTo(OpenOperation open) {
        return attempt != null && attempt.operation == open;
    }

    /** Returns whether a client's request arrives in this step, without having passed another node. */
    boolean isFirstHop() {
        Step sender = parent;
        while (sender != null && sender.node == CriticalPaths.NO_NODE) {
            sender = sender.parent;
        }
        return sender != null && sender == attempt;
    }

    /** Returns whether a timer fired in this step, after some time. */
    boolean endsTimer() {
        return (part == LatencyPart.TIMERS || part == LatencyPart.RETRIES) && (parent == null || parent.at < at);
    }

    /** Drops the references to earlier steps, so that their memory can be freed. */
    void detach() {
        parent = null;
        attempt = null;
        retryOf = null;
        part = LatencyPart.UNATTRIBUTED;
    }
}
