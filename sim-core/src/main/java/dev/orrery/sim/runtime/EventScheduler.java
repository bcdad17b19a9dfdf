package dev.orrery.sim.runtime;

import dev.orrery.sim.engine.EventLoop;
import dev.orrery.sim.latency.CriticalPaths;
import dev.orrery.sim.latency.LatencyPart;
import dev.orrery.sim.latency.Step;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import org.jspecify.annotations.Nullable;

/** Schedules events for the present incarnations of nodes. If an incarnation ends before, its events never happen. */
public final class EventScheduler {
    private final EventLoop loop;
    private final NodeTable nodes;

    /** Records the cause of each event; null unless latencies are split into their parts. */
    @Nullable
    CriticalPaths paths;

    /** Creates a scheduler for the events of some nodes. */
    public EventScheduler(EventLoop loop, NodeTable nodes) {
        this.loop = loop;
        this.nodes = nodes;
    }

    /** Reports each event and its cause to a recorder from now on. */
    public void record(CriticalPaths recorder) {
        paths = recorder;
    }

    /** Returns the step that causes what happens now; null if causes are not recorded. */
    @Nullable
    Step cause() {
        return paths == null ? null : paths.current();
    }

    /** Continues the causal chain of an event that was held back until now. */
    void resume(HeldEvent held) {
        if (paths != null) {
            paths.enter(
                    held.cause(), held.reason(), EventKind.nodeOf(held.event().head()));
        }
    }

    long now() {
        return loop.now();
    }

    /** Schedules an event for the current incarnation of a node; see {@link dev.orrery.sim.engine.Event} for the parameters. */
    void schedule(EventKind kind, NodeId node, long delayNanos, long identity, long tag, long number, Object payload) {
        long head = kind.head(node.index(), nodes.incarnation(node.index()));
        if (paths != null && kind != EventKind.TIMER) {
            paths.scheduled(loop.nextSequence(), kind.latencyPart(payload));
        }
        loop.schedule(Durations.plus(loop.now(), delayNanos), head, identity, tag, number, payload);
    }

    /** Schedules housekeeping of the network, which belongs to no node. */
    void scheduleHousekeeping(long delayNanos, Runnable action) {
        if (paths != null) {
            paths.scheduled(loop.nextSequence(), LatencyPart.NETWORK);
        }
        loop.schedule(Durations.plus(loop.now(), delayNanos), EventKind.LINK.head(0, 0), 0, 0, 0, action);
    }

    /** Plans an action for now, before other events of this instant. */
    void planNow(Runnable action) {
        loop.plan(loop.now(), action);
    }
}
