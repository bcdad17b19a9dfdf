package dev.orrery.algorithms.dynamo.client;

import dev.orrery.algorithms.dynamo.client.ClientMessage.Done;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Get;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Put;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Unavailable;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.algorithms.restart.RestartGuard;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.driver.DriverConfig.Hedging;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that sends its requests to any server, as through a load balancer (DeCandia et al., §5), and avoids silent ones for a while. It keeps the
 * last context of each key: a write replaces exactly the versions in it. It reads before it writes, so that a write reconciles the existing siblings.
 *
 * <p>A read without an answer is repeated on another server. A write is sent once: a repetition would be another write of the same value, which could
 * reappear after it was replaced. So the result of an unanswered write is unknown, unless it was refused.
 */
public final class DynamoClient implements Client {
    /** The supported operations. */
    public static final List<String> OPERATIONS = List.of("read", "write", "delete");

    private static final String READ = "read";

    private final Host host;
    private final Driver driver;
    private final Supplier<List<NodeId>> servers;
    private final long patienceNanos;
    private final long restNanos;
    private final boolean readsFirst;
    private final boolean timesWrites;
    private final Map<String, Siblings> known = new TreeMap<>();
    /** By server that timed out, the time until which others are preferred, by the node's clock in nanoseconds. */
    private final Map<NodeId, Long> resting = new TreeMap<>();

    private long lastWrite;
    private long lastWallTime;
    private ClientOperation latest =
            new ClientOperation(0, READ, "", null, List.of(), ClientOperation.Outcome.GIVEN_UP, List.of());
    private ClientOperation before = latest;

    /**
     * Creates a client.
     *
     * @param driver decides on servers, retries and delays, as far as it is configured
     * @param servers the servers behind the load balancer, at least one
     * @param patienceNanos the time for which it waits for one server, unless the driver has one; more than 0
     * @param restNanos the time for which it avoids a silent server, more than 0
     * @param readsFirst whether it reads a key before it writes; otherwise it replaces the versions that it read last
     * @param timesWrites whether a write has its time by this client's wall clock
     */
    public DynamoClient(
            Host host,
            Driver driver,
            Supplier<List<NodeId>> servers,
            long patienceNanos,
            long restNanos,
            boolean readsFirst,
            boolean timesWrites) {
        this.host = host;
        this.driver = driver;
        this.servers = servers;
        this.patienceNanos = driver.attemptTimeout(patienceNanos);
        this.restNanos = restNanos;
        this.readsFirst = readsFirst;
        this.timesWrites = timesWrites;
    }

    /** The pending or the last request; a write that reads first consists of two. */
    public ClientOperation latest() {
        return latest;
    }

    /** The request before the {@link #latest}. */
    public ClientOperation before() {
        return before;
    }

    @Override
    public void receive(NodeId from, Message message) {
        RestartGuard.respond(host, from, message);
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
        String key = String.valueOf(invocation.key());
        long deadline = host.clock().monotonic() + timeoutNanos;
        driver.begin();
        if (invocation.f().equals(READ)) {
            new Reading(
                            key,
                            deadline,
                            completion,
                            () -> completion.ok(asOne(knownOf(key).values())))
                    .send();
            return;
        }
        Runnable write = () -> new Writing(invocation, key, deadline, completion).send();
        if (readsFirst) {
            new Reading(key, deadline, completion, write).send();
        } else {
            write.run();
        }
    }

    /**
     * One of the servers that have not timed out lately, by default a random one; if all have, the one whose timeout is longest ago.
     *
     * @param asked the servers that already have the request
     */
    private NodeId anyServer(List<NodeId> asked) {
        long now = host.clock().monotonic();
        List<NodeId> all = servers.get();
        List<NodeId> answering = all.stream()
                .filter(server -> resting.getOrDefault(server, now) <= now)
                .filter(server -> !asked.contains(server) && driver.isAvailable(server))
                .toList();
        if (answering.isEmpty()) {
            return Collections.min(all, Comparator.comparing(server -> resting.getOrDefault(server, 0L)));
        }
        NodeId chosen = driver.choose(() -> answering);
        return chosen == null ? host.random().pick(answering) : chosen;
    }

    private Siblings knownOf(String key) {
        return known.getOrDefault(key, Siblings.UNKNOWN);
    }

    /** Siblings are a list; a single value is itself, so that a key without conflicts looks like a register. */
    private static @Nullable Object asOne(List<Object> values) {
        return values.isEmpty() ? null : values.size() == 1 ? values.get(0) : values;
    }

    /** A request that is repeated until it is answered or times out. */
    private abstract class Request {
        final String key;
        private final long deadline;
        final Completion completion;
        private boolean isOver;
        /** The servers that have the request since it was last sent anew. */
        private final List<NodeId> asked = new ArrayList<>();

        Request(String f, String key, @Nullable Object value, long deadline, Completion completion) {
            this.key = key;
            this.deadline = deadline;
            this.completion = completion;
            before = latest;
            latest = new ClientOperation(
                    latest.number() + 1, f, key, value, knownOf(key).values(), ClientOperation.Outcome.OPEN, List.of());
        }

        abstract Message message();

        abstract void done();

        /** Called when too few replicas answered the server, or no server answered this client. */
        abstract void unanswered(String why);

        final void send() {
            long left = deadline - host.clock().monotonic();
            if (isOver) {
                return;
            }
            if (left <= 0) {
                fail("no server has taken it in time");
                return;
            }
            asked.clear();
            NodeId receiver = anyServer(asked);
            if (driver.isAvailable(receiver)) {
                Attempt attempt = new Attempt(this, receiver, false);
                attempt.send(left);
                hedge(attempt);
            } else {
                // Not at once, so that the client does not send its next request at the same time.
                host.after(
                        "circuit-open",
                        Math.max(1, patienceNanos / 16),
                        () -> fail("the circuit breakers of all servers are open"));
            }
        }

        /** Sends a read to another server too if an attempt has no answer in time. */
        private void hedge(Attempt attempt) {
            Hedging hedging = driver.hedging();
            if (hedging == null
                    || !(this instanceof Reading)
                    || asked.size()
                            >= Math.min(hedging.maxAttempts(), servers.get().size())) {
                return;
            }
            host.after("hedge", hedging.delayNanos(), () -> {
                long left = deadline - host.clock().monotonic();
                if (!isOver && attempt.isOpen && left > 0 && driver.refuseRetry() == null) {
                    Attempt another = new Attempt(this, anyServer(asked), true);
                    another.send(left);
                    hedge(another);
                }
            });
        }

        final void fail(String why) {
            isOver = true;
            latest = latest.givenUp();
            completion.fail(why);
        }

        final void retry() {
            String refusal = driver.refuseRetry();
            if (refusal != null) {
                fail(refusal);
                return;
            }
            host.after("ask-another", driver.backoff(Math.max(1, patienceNanos / 16)), this::send);
        }

        private void answered(Message answer) {
            if (answer instanceof Done done) {
                isOver = true;
                known.put(key, done.siblings());
                latest = latest.answered(done.siblings().values());
                done();
            } else if (answer instanceof Unavailable unavailable) {
                unanswered(unavailable.why());
            } else {
                retry();
            }
        }
    }

    /** A request to one server. The answer to a hedge counts only if it is a success, since the first server may still answer. */
    private final class Attempt implements Response {
        private final Request request;
        private final NodeId receiver;
        private final boolean isHedge;
        private boolean isOpen = true;

        Attempt(Request request, NodeId receiver, boolean isHedge) {
            this.request = request;
            this.receiver = receiver;
            this.isHedge = isHedge;
        }

        void send(long left) {
            request.asked.add(receiver);
            driver.sent(receiver);
            host.request(receiver, request.message(), Math.min(left, patienceNanos), this);
        }

        @Override
        public void answered(Message answer) {
            isOpen = false;
            driver.answered(receiver);
            if (!request.isOver && (!isHedge || answer instanceof Done)) {
                request.answered(answer);
            }
        }

        @Override
        public void failed(Failure failure) {
            isOpen = false;
            if (failure == Failure.TIMED_OUT) {
                driver.timedOut(receiver);
                resting.put(receiver, host.clock().monotonic() + restNanos);
            }
            if (request.isOver || isHedge) {
                return;
            }
            if (failure == Failure.REFUSED) {
                request.retry();
            } else {
                request.unanswered("no server answered in time");
            }
        }
    }

    private final class Reading extends Request {
        private final Runnable then;

        Reading(String key, long deadline, Completion completion, Runnable then) {
            super(READ, key, null, deadline, completion);
            this.then = then;
        }

        @Override
        Message message() {
            return new Get(key);
        }

        @Override
        void done() {
            then.run();
        }

        @Override
        void unanswered(String why) {
            retry();
        }
    }

    private final class Writing extends Request {
        private final @Nullable Object value;

        Writing(Invocation invocation, String key, long deadline, Completion completion) {
            super(invocation.f(), key, invocation.value(), deadline, completion);
            this.value = invocation.value();
        }

        @Override
        Message message() {
            // Like the monotonic clock, the number increases over all incarnations of the client.
            long now = host.clock().monotonic();
            lastWrite = Math.max(lastWrite + 1, now);
            lastWallTime = timesWrites ? Math.max(lastWallTime + 1, host.clock().wall()) : 0;
            return new Put(
                    host.self(), lastWrite, lastWallTime, now, key, knownOf(key).seen(), value);
        }

        @Override
        void done() {
            completion.ok(null);
        }

        @Override
        void unanswered(String why) {
            latest = latest.givenUp();
            completion.info(why);
        }
    }
}
