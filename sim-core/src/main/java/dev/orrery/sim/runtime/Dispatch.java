package dev.orrery.sim.runtime;

import dev.orrery.sim.engine.Digest;
import dev.orrery.sim.engine.EventLoop;
import dev.orrery.sim.latency.CriticalPaths;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.Process;
import org.jspecify.annotations.Nullable;

/** Gives each event to the incarnation for which it was scheduled, and never to a later one. */
public final class Dispatch implements EventLoop.Handler {
    private final EventScheduler scheduler;
    private final NodeTable nodes;
    private final MessageRouter router;
    private final Digest digest;
    private final InvariantChecker invariants;
    final EventLimits limits;
    private final RunFailure.Factory failures;
    private @Nullable StepListener steps;
    /** A sum that nothing uses, so that the compiler does not remove the reads of {@link #prefetch}. */
    long prefetched;

    /** Creates a handler for the events of all nodes. */
    public Dispatch(
            EventScheduler scheduler,
            NodeTable nodes,
            MessageRouter router,
            Digest digest,
            InvariantChecker invariants,
            EventLimits limits,
            RunFailure.Factory failures) {
        this.scheduler = scheduler;
        this.nodes = nodes;
        this.router = router;
        this.digest = digest;
        this.invariants = invariants;
        this.limits = limits;
        this.failures = failures;
    }

    @Override
    public void handle(long sequence, long head, long identity, long tag, long number, @Nullable Object payload) {
        CriticalPaths paths = scheduler.paths;
        if (paths != null) {
            startStep(paths, sequence, head, payload);
        }
        route(sequence, head, identity, tag, number, payload);
    }

    private static void startStep(CriticalPaths paths, long sequence, long head, @Nullable Object payload) {
        EventKind kind = EventKind.of(head);
        if (payload instanceof HostTimer timer) {
            timer.startStep(paths);
        } else {
            int node = kind == EventKind.LINK ? CriticalPaths.NO_NODE : EventKind.nodeOf(head);
            paths.happens(sequence, kind.latencyPart(payload), node);
        }
    }

    private void route(long sequence, long head, long identity, long tag, long number, @Nullable Object payload) {
        Node node = nodes.at(EventKind.nodeOf(head));
        Incarnation running = node.receiver();
        EventKind kind = EventKind.of(head);
        if (running == null || running.number != EventKind.incarnationOf(head) || payload == null) {
            handleWithoutNode(kind, identity, number, payload);
        } else if (kind == EventKind.WAKING) {
            wake((Backlog) payload, sequence);
        } else if (arrives(kind, running, identity, tag, number, payload)
                && (node.backlog == null || !node.backlog.takes(head, identity, tag, number, payload))) {
            handle(sequence, running, head, identity, tag, number, payload);
        }
    }

    @Override
    public void prefetch(long head, @Nullable Object payload) {
        Incarnation running = nodes.at(EventKind.nodeOf(head)).incarnation;
        if (running != null) {
            Class<?> type = running.process.getClass();
            prefetched += running.number + (type == Process.class ? 1 : 0);
        }
        if (payload instanceof HostTimer timer) {
            prefetched += timer.isSet() ? 1 : 0;
        }
    }

    /** Returns whether an event reaches its node, busy or not. A faulty link may hold or drop a message. */
    private boolean arrives(EventKind kind, Incarnation at, long identity, long tag, long number, Object payload) {
        if (kind == EventKind.MESSAGE) {
            return router.passesLink(at, identity, tag, number, (Message) payload);
        } else if (kind == EventKind.DAMAGE) {
            router.dropDamaged(at, tag, number, (String) payload);
            return false;
        }
        return true;
    }

    private void handle(
            long sequence, Incarnation running, long head, long identity, long tag, long number, Object payload) {
        EventKind kind = EventKind.of(head);
        // A timer that was set again has nothing to handle.
        if (kind != EventKind.TIMER || ((HostTimer) payload).isDue((int) identity, scheduler.now())) {
            callHandler(kind, running, tag, number, payload);
            Node node = running.node;
            node.handled();
            digest.event(scheduler.now(), sequence, head, identity + node.fingerprint());
            touched(node);
            limits.count(node, kind, payload);
        }
    }

    /** Records the state of a node after an event, and checks the invariants. */
    void touched(Node node) {
        Incarnation running = node.incarnation;
        if (running != null) {
            running.traceState();
        }
        invariants.touched(node);
    }

    /** Delivers the messages held by links that are open again: now, in order, and before other events of this instant. */
    public void releaseMessages() {
        for (Node.HeldEvent event : router.takeReleased()) {
            scheduler.planNow(() -> {
                scheduler.resume(event);
                route(0, event.head(), event.identity(), event.tag(), event.number(), event.payload());
            });
        }
    }

    /** Handles the next event in a node's backlog, if the node is neither paused nor busy, and plans the one after it. */
    void wake(Backlog backlog, long sequence) {
        Node.HeldEvent next = backlog.next();
        Incarnation running = backlog.node.receiver();
        if (next != null && running != null && next.payload() != null) {
            scheduler.resume(next);
            handle(sequence, running, next.head(), next.identity(), next.tag(), next.number(), next.payload());
            backlog.planNext();
        }
    }

    /** Handles an event whose incarnation has ended, or that belongs to the network and not to a node. */
    private void handleWithoutNode(EventKind kind, long identity, long number, @Nullable Object payload) {
        if (kind == EventKind.LINK && payload instanceof Runnable action) {
            action.run();
        } else {
            router.dropIfMessage(kind, identity, number, payload);
        }
    }

    /** Sets the listener for the calls of handlers. */
    public void listen(StepListener listener) {
        steps = listener;
    }

    void beforeHandler(Node node) {
        if (steps != null) {
            steps.before(digest.events() + 1, node.id);
        }
    }

    void afterHandler() {
        if (steps != null) {
            steps.after();
        }
    }

    private void callHandler(EventKind kind, Incarnation running, long tag, long number, Object payload) {
        beforeHandler(running.node);
        try {
            switch (kind) {
                case MESSAGE -> router.deliver(running, tag, number, (Message) payload);
                case SERVED -> {
                    router.deliver(running, tag, number, (Message) payload);
                    running.served();
                }
                case REFUSAL -> router.deliverRefusal(running, tag, number, (MessageRouter.Refused) payload);
                case TIMER -> ((HostTimer) payload).fire();
                case COMPLETION -> ((Runnable) payload).run();
                case DAMAGE, LINK, WAKING -> throw new IllegalStateException(kind + " has no handler");
            }
        } catch (RunFailure already) {
            throw already;
        } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
            // Describing the event calls code of the system that is not a part of the handler.
            afterHandler();
            throw failures.thrown(running.node.id, kind.describe(payload), thrown);
        } finally {
            afterHandler();
        }
    }
}
