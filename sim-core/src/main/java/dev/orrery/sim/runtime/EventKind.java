package dev.orrery.sim.runtime;

import dev.orrery.sim.latency.LatencyPart;
import org.jspecify.annotations.Nullable;

/** The kinds of events in the queue. The codes are part of every digest. */
enum EventKind {
    /** A message arrives. */
    MESSAGE(0),
    /** A timer fires. */
    TIMER(1),
    /** A disk operation completes. */
    COMPLETION(2),
    /** A sender learns that a link has refused its message. */
    REFUSAL(3),
    /** A damaged message arrives, and its receiver discards it. */
    DAMAGE(4),
    /** Housekeeping of the network that belongs to no node. */
    LINK(5),
    /** A busy node is ready for the next event in its backlog. */
    WAKING(6),
    /** A core has finished its work on a message, which is handled now. */
    SERVED(7);

    private static final EventKind[] ALL = values();

    /** The bits of a head that hold the kind and the node, without the incarnation. */
    static final long LINE_BITS = 0xF000_0000_FFFF_FFFFL;

    private final int code;

    EventKind(int code) {
        this.code = code;
    }

    /** Packs kind, incarnation and node into one number: 4, 28 and 32 bits. */
    long head(int node, int incarnation) {
        return (long) code << 60 | (long) incarnation << 32 | node;
    }

    static EventKind of(long head) {
        return ALL[(int) (head >>> 60)];
    }

    /** Returns a description of an event for error messages. */
    String describe(Object payload) {
        return switch (this) {
            case MESSAGE, SERVED -> "message " + payload;
            case TIMER -> "timer " + ((HostTimer) payload).name;
            case COMPLETION -> "the completion of a disk operation";
            case REFUSAL -> "the refusal of " + ((MessageRouter.Refused) payload).message();
            case DAMAGE -> "a corrupted message";
            case LINK -> "network housekeeping";
            case WAKING -> "the next event in its backlog";
        };
    }

    /** Returns what the time between the scheduling of such an event and the event itself is spent on. */
    LatencyPart latencyPart(@Nullable Object payload) {
        return switch (this) {
            case MESSAGE, REFUSAL, DAMAGE, LINK -> LatencyPart.NETWORK;
            case TIMER -> LatencyPart.TIMERS;
            case COMPLETION -> payload instanceof CpuQueue.Work ? LatencyPart.CPU_SERVICE : LatencyPart.DISK;
            case WAKING -> LatencyPart.CPU_QUEUE;
            case SERVED -> LatencyPart.CPU_SERVICE;
        };
    }

    static int incarnationOf(long head) {
        return (int) (head >>> 32) & 0x0FFFFFFF;
    }

    static int nodeOf(long head) {
        return (int) head;
    }
}
