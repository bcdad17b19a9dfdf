package dev.orrery.sim.history.synthetic;

import dev.orrery.sim.engine.EventLoop;
import dev.orrery.sim.engine.TimeOrder;
import dev.orrery.sim.history.ClientRecorder;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.synthetic.AtomicObject.Reply;
import dev.orrery.sim.history.synthetic.AtomicObject.Request;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Concurrent clients of an object, each with one operation at a time, whose history is recorded.
 *
 * <p>The delays between the invocation of an operation, its effect and its completion are exponentially distributed with a mean of a
 * millisecond each; the next operation follows after 100 us on average. Half of the operations with an unknown outcome have taken
 * effect; their client continues as a new process. An operation that is waiting when the last one has been invoked remains open.
 *
 * @param clients the number of clients, at least 1
 * @param operations the total number of operations, at least 0
 * @param crashes the probability that the outcome of an operation is unknown; only for objects whose operations never wait
 */
public record ConcurrentClients(int clients, int operations, Probability crashes) {
    private static final Distribution HALF_WAY = Distribution.exponential(1_000_000);
    private static final Distribution PAUSE = Distribution.exponential(100_000);
    private static final Probability EVERY_SECOND = Probability.percent(50);

    /** Creates clients that learn the outcome of each operation. */
    public ConcurrentClients(int clients, int operations) {
        this(clients, operations, Probability.NEVER);
    }

    /** Throws an {@link IllegalArgumentException} if there are no clients or the number of operations is negative. */
    public ConcurrentClients {
        if (clients < 1 || operations < 0) {
            throw new IllegalArgumentException(clients + " clients cannot invoke " + operations
                    + " operations: at least 1" + " client and 0 operations are required");
        }
    }

    /** Runs the clients against a new object and returns their history, which depends only on the seed and the kind of object. */
    public History run(AtomicObject object, long seed) {
        return new Run(this, object, seed).history();
    }

    /** One run. The steps of its clients are actions on the agenda of an event loop. */
    private static final class Run {
        private final ConcurrentClients setup;
        private final AtomicObject object;
        private final RandomStream random;
        private final EventLoop steps = new EventLoop(new TimeOrder());
        private final History history = new History();
        private final List<ClientRecorder> recorders = new ArrayList<>();
        private int invoked;

        Run(ConcurrentClients setup, AtomicObject object, long seed) {
            this.setup = setup;
            this.object = object;
            this.random = new RandomStream(seed);
        }

        History history() {
            for (int client = 0; client < setup.clients(); client++) {
                recorders.add(new ClientRecorder(history, "c" + (client + 1), client, setup.clients()));
                pause(client);
            }
            steps.run(event -> {}, Long.MAX_VALUE, () -> true);
            return history;
        }

        private void after(Distribution delay, Runnable step) {
            steps.plan(steps.now() + delay.sample(random), step);
        }

        private void pause(int client) {
            after(PAUSE, () -> invoke(client));
        }

        private void invoke(int client) {
            if (invoked == setup.operations()) {
                return;
            }
            invoked++;
            Request request = object.nextRequest(client, random);
            recorders.get(client).invoke(request.f(), request.key(), request.input(), steps.now(), steps.now());
            boolean crashes = random.chance(setup.crashes());
            boolean isLost = crashes && !random.chance(EVERY_SECOND);
            after(HALF_WAY, isLost ? () -> crash(client) : () -> serve(client, request, crashes));
        }

        private void serve(int client, Request request, boolean crashes) {
            if (object.serve(request, !crashes) instanceof Reply.Done done) {
                after(HALF_WAY, crashes ? () -> crash(client) : () -> learn(client, done));
            } else if (invoked < setup.operations()) {
                after(HALF_WAY, () -> serve(client, request, crashes));
            }
        }

        private void learn(int client, Reply.Done done) {
            recorders.get(client).ok(done.answer(), steps.now());
            pause(client);
        }

        private void crash(int client) {
            recorders.get(client).info("timed out", steps.now());
            pause(client);
        }
    }
}
