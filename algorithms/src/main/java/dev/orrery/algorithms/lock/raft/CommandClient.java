package dev.orrery.algorithms.lock.raft;

import dev.orrery.algorithms.statemachine.SessionClient;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client of a replicated table. It sends one command at a time, in order; arguments and answers are numbers. */
public final class CommandClient {
    /** The answer after a timeout. */
    public static final long UNANSWERED = Long.MIN_VALUE;

    private final Host host;
    private final SessionClient table;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private boolean busy;
    private long acquisition;

    /** The receiver of an answer. */
    @FunctionalInterface
    public interface Answered {
        /**
         * Called once per command, unless {@link CommandClient#nextAcquisition} drops it.
         *
         * @param sentAt the time at which it was sent, in nanoseconds by this node's monotonic clock
         * @param answer the table's, 0 if it has none, or {@link #UNANSWERED}
         */
        void with(long sentAt, long answer);
    }

    private record Waiting(long acquisition, Invocation command, long timeout, Answered then) {}

    /**
     * Creates a client.
     *
     * @param driver decides on servers, retries and delays, as far as it is configured
     * @param retryNanos the time after which a command is sent to another server, unless the driver has one; more than 0
     */
    public CommandClient(Host host, Driver driver, Supplier<List<NodeId>> servers, long retryNanos) {
        this.host = host;
        table = new SessionClient(host, driver, servers, retryNanos, f -> false);
    }

    /**
     * Sends a command when all earlier ones are finished.
     *
     * @param timeout its timeout from then on, in nanoseconds, more than 0
     */
    public void send(String f, Long key, long value, long timeout, Answered then) {
        waiting.add(new Waiting(acquisition, new Invocation(f, key, value), timeout, then));
        sendNext();
    }

    /**
     * Starts an acquisition, and returns its number. Drops the unsent commands from before the previous acquisition, whose release covers
     * them. Otherwise they would pile up during an outage, and delay new requests beyond their timeouts.
     */
    public long nextAcquisition() {
        waiting.removeIf(each -> each.acquisition() < acquisition);
        return ++acquisition;
    }

    private void sendNext() {
        if (busy || waiting.isEmpty()) {
            return;
        }
        busy = true;
        Waiting next = waiting.remove();
        long sentAt = host.clock().monotonic();
        table.invoke(next.command(), next.timeout(), new Completion() {
            @Override
            public void ok(@Nullable Object answer) {
                over(answer instanceof Long number ? number : 0);
            }

            @Override
            public void fail(String why) {
                over(UNANSWERED);
            }

            @Override
            public void info(String why) {
                over(UNANSWERED);
            }

            private void over(long answer) {
                busy = false;
                next.then().with(sentAt, answer);
                sendNext();
            }
        });
    }

    /** Handles a message that is not an answer to a request. */
    public void receive(NodeId from, Message message) {
        table.receive(from, message);
    }
}
