package dev.orrery.algorithms.transaction.service;

import dev.orrery.algorithms.statemachine.SessionClient;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.service.LockRequest.Acquire;
import dev.orrery.algorithms.transaction.service.LockRequest.NextToken;
import dev.orrery.algorithms.transaction.service.LockRequest.Release;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The client of a coordinator at the {@link LockService}. It has one command under way, which carries all requests that have come meanwhile, and asks
 * again for those that wait. Its commands keep the lease alive.
 */
public final class LockServiceClient implements TransactionLocks {
    private static final long POLL_NANOS = 3_000_000;
    private static final long RETRY_NANOS = 100_000_000;
    private static final long TIMEOUT_NANOS = 1_000_000_000;
    /** The number of commands without a request in the time of a lease. */
    private static final int KEEP_ALIVES = 4;

    private final Host host;
    private final SessionClient service;
    private final long keepAliveNanos;
    private final Long session;
    private final Timer next;
    private final Map<TransactionId, Request> waiting = new TreeMap<>();
    private final Set<TransactionId> locked = new TreeSet<>();
    private final Set<TransactionId> ended = new TreeSet<>();
    private @Nullable LongConsumer tokenReceiver;
    private boolean busy;
    /** Whether requests have come since the present command was sent. */
    private boolean hasNew;

    /**
     * Creates a client with a new session.
     *
     * @param servers the servers of the lock service
     * @param leaseNanos the time without a command after which the service releases all locks
     */
    public LockServiceClient(Host host, List<NodeId> servers, long leaseNanos) {
        this.host = host;
        service = new SessionClient(host, servers, RETRY_NANOS, f -> false);
        keepAliveNanos = leaseNanos / KEEP_ALIVES;
        session = host.random().next();
        next = host.timer("ask-lock-service", this::send);
    }

    private record Request(Acquire acquire, Consumer<LockAnswer> then, Consumer<Runnable> afterWait) {}

    /** Requests a token greater than all earlier ones. */
    public void requestToken(LongConsumer receiver) {
        tokenReceiver = receiver;
        send();
    }

    @Override
    public void acquire(TransactionId transaction, int batch, List<Object> steps, Consumer<LockAnswer> then) {
        waiting.put(transaction, new Request(new Acquire(transaction, batch, steps), then, host.startLockWait()));
        locked.add(transaction);
        send();
    }

    @Override
    public void release(TransactionId transaction) {
        waiting.remove(transaction);
        if (locked.remove(transaction)) {
            ended.add(transaction);
            send();
        }
    }

    private void send() {
        if (busy) {
            hasNew = true;
            return;
        }
        busy = true;
        hasNew = false;
        next.cancel();
        List<Request> asked = List.copyOf(waiting.values());
        List<TransactionId> over = List.copyOf(ended);
        LongConsumer receiver = tokenReceiver;
        List<Object> requests = new ArrayList<>();
        over.forEach(transaction -> requests.add(new Release(transaction).toValue()));
        asked.forEach(request -> requests.add(request.acquire().toValue()));
        if (receiver != null) {
            requests.add(new NextToken().toValue());
        }
        service.invoke(new Invocation(LockService.LOCKS, session, requests), TIMEOUT_NANOS, new Completion() {
            @Override
            public void ok(@Nullable Object answer) {
                busy = false;
                over.forEach(ended::remove);
                List<?> answers = (List<?>) answer;
                for (int i = 0; answers != null && i < asked.size(); i++) {
                    answered(asked.get(i), LockAnswer.of(answers.get(over.size() + i)));
                }
                if (answers != null && receiver != null) {
                    tokenReceiver = null;
                    receiver.accept((Long) answers.get(answers.size() - 1));
                }
                sendNext();
            }

            @Override
            public void fail(String why) {
                busy = false;
                sendNext();
            }

            @Override
            public void info(String why) {
                fail(why);
            }
        });
    }

    private void answered(Request request, LockAnswer answer) {
        if (answer instanceof LockAnswer.Waits) {
            request.then().accept(answer);
        } else if (waiting.remove(request.acquire().transaction(), request)) {
            request.afterWait().accept(() -> request.then().accept(answer));
        }
    }

    private void sendNext() {
        if (hasNew) {
            send();
            return;
        }
        boolean hasRequests = !waiting.isEmpty() || !ended.isEmpty() || tokenReceiver != null;
        if (!busy && (hasRequests || !locked.isEmpty())) {
            next.set(hasRequests ? POLL_NANOS : keepAliveNanos);
        }
    }

    /** Handles an answer of the lock service. */
    public void receive(NodeId from, Message message) {
        service.receive(from, message);
    }
}
