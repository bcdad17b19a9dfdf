package dev.orrery.sim.history.synthetic;

import dev.orrery.sim.random.RandomStream;
import java.util.TreeSet;

/**
 * A lock that each client acquires and releases in turn, and waits for while another client holds it. The injected error: from some
 * operation on, each acquire succeeds, even if another client holds the lock.
 */
public final class AtomicMutex implements AtomicObject {
    private final TreeSet<Integer> owners = new TreeSet<>();
    private long errorAfter = NO_ERROR;
    private long served;

    /** Makes this lock grant each request after this number of operations, and returns it. */
    public AtomicMutex withErrorAfter(long operation) {
        errorAfter = operation;
        return this;
    }

    @Override
    public Request nextRequest(int client, RandomStream random) {
        return new Request(client, owners.contains(client) ? "release" : "acquire", null, null);
    }

    @Override
    public Reply serve(Request request, boolean answered) {
        if (request.f().equals("release")) {
            served++;
            owners.remove(request.client());
            return new Reply.Done(null);
        }
        if (!owners.isEmpty() && served < errorAfter) {
            return new Reply.Later();
        }
        served++;
        owners.add(request.client());
        return new Reply.Done(null);
    }
}
