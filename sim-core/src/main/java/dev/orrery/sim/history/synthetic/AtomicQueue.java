package dev.orrery.sim.history.synthetic;

import dev.orrery.sim.random.RandomStream;
import java.util.ArrayDeque;
import java.util.Objects;

/**
 * A first-in, first-out queue of the numbers from 1 on, each enqueued once. A dequeue from an empty queue waits; there are never more
 * dequeues than enqueues. The injected error is a dequeue that returns the latest element instead of the oldest one.
 */
public final class AtomicQueue implements AtomicObject {
    private final InjectedError error = new InjectedError();
    private final ArrayDeque<Long> elements = new ArrayDeque<>();
    private long enqueued;
    private long dequeued;

    /** Injects a wrong response after this number of operations, and returns this object. */
    public AtomicQueue withErrorAfter(long operation) {
        error.injectAfter(operation);
        return this;
    }

    @Override
    public Request nextRequest(int client, RandomStream random) {
        if (random.below(2) == 0 || dequeued == enqueued) {
            return new Request(client, "enqueue", null, ++enqueued);
        }
        dequeued++;
        return new Request(client, "dequeue", null, null);
    }

    @Override
    public Reply serve(Request request, boolean answered) {
        if (request.f().equals("enqueue")) {
            error.served();
            elements.addLast(Objects.requireNonNull((Long) request.input()));
            return new Reply.Done(null);
        }
        if (elements.isEmpty()) {
            return new Reply.Later();
        }
        error.served();
        return new Reply.Done(
                elements.size() > 1 && error.isDue(answered) ? elements.removeLast() : elements.removeFirst());
    }
}
