package dev.orrery.sim.driver;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import java.util.ArrayList;
import java.util.List;

/** A request to any of some {@link Endpoints}, which is retried and hedged as their driver says. */
public abstract class Call {
    /** The longest delay after an error, unless the driver has a backoff. */
    private static final long MAX_PAUSE_NANOS = 50_000_000;

    private final Endpoints endpoints;
    private final Host host;
    private final Driver driver;
    private final long deadline;
    private final long pauseNanos;
    private final boolean isRepeatable;

    /** The servers that have not responded to this call. */
    private final List<NodeId> silent = new ArrayList<>();

    private int openAttempts;
    private boolean isOver;

    /**
     * Creates a call.
     *
     * @param deadline its latest end, in nanoseconds by the host's monotonic clock
     * @param isRepeatable whether it may be sent again although a server may have handled it
     */
    protected Call(Endpoints endpoints, long deadline, boolean isRepeatable) {
        this.endpoints = endpoints;
        this.host = endpoints.host;
        this.driver = endpoints.driver;
        this.deadline = deadline;
        this.pauseNanos = Math.max(1, Math.min(endpoints.attemptNanos / 16, MAX_PAUSE_NANOS));
        this.isRepeatable = isRepeatable;
    }

    /** Creates the message of an attempt. */
    protected abstract Message message();

    /** Completes the operation and returns true if a response is a success. */
    protected abstract boolean accept(Message answer);

    /** Handles any other response, by calling {@link #retry} or {@link #unanswered}. */
    protected abstract void rejected(Message answer);

    /** Completes the operation without success. Its outcome is unknown if it is not repeatable and may have been handled. */
    protected abstract void failed(String why, boolean isUnknown);

    /** Returns whether the call continues after an error response, or after all servers have failed it. */
    protected boolean persists() {
        return true;
    }

    private long timeLeft() {
        return deadline - host.clock().monotonic();
    }

    /** A call that cannot be repeated ends with its attempt, so a short default must not end it long before its deadline. */
    private long attemptNanos() {
        long own = endpoints.attemptNanos;
        return Math.min(timeLeft(), isRepeatable ? own : driver.attemptTimeout(Math.max(own, timeLeft() / 2)));
    }

    /** Sends the next attempt. */
    public final void send() {
        if (timeLeft() <= 0) {
            end("no server answered in time", false);
            return;
        }
        NodeId server = endpoints.choose(silent);
        if (server == null) {
            // Not at once, so that the client does not send its next request at the same time.
            host.after(
                    "circuit-open",
                    Math.min(pauseNanos, timeLeft()),
                    () -> end("the circuit breakers of all servers are open", false));
        } else {
            new Attempt(server, 1).send();
        }
    }

    /** Continues after an error response that shows that the request had no effect. */
    protected final void retry(String why) {
        retry(why, /* failsOver= */ false);
    }

    private void retry(String why, boolean failsOver) {
        String refusal = timeLeft() > 0 && (failsOver || persists()) ? driver.refuseRetry() : why;
        if (refusal == null) {
            host.after("ask-another", Math.min(timeLeft(), driver.backoff(failsOver ? 0 : pauseNanos)), this::send);
        } else {
            end(refusal, false);
        }
    }

    /** Continues after an error response, although the request may have had an effect. */
    protected final void unanswered(String why) {
        if (isRepeatable) {
            retry(why);
        } else {
            end(why, true);
        }
    }

    private void end(String why, boolean isUnknown) {
        if (!isOver) {
            isOver = true;
            failed(why, isUnknown);
        }
    }

    /** A request to one server. Its failure counts only if no concurrent attempt can still succeed. */
    final class Attempt implements Response {
        final NodeId server;

        /** The position among concurrent attempts, from 1. The later ones are hedges. */
        private final int position;

        Attempt(NodeId server, int position) {
            this.server = server;
            this.position = position;
        }

        void send() {
            silent.add(server);
            openAttempts++;
            endpoints.open.add(this);
            endpoints.sent(server);
            host.request(server, message(), attemptNanos(), this);
            DriverConfig.Hedging hedging = driver.hedging();
            if (hedging != null && isRepeatable && position < hedging.maxAttempts()) {
                host.after("hedge", hedging.delayNanos(), this::hedge);
            }
        }

        private void hedge() {
            NodeId other = !isOver && endpoints.open.contains(this) && timeLeft() > 0 ? endpoints.choose(silent) : null;
            if (other != null && driver.refuseRetry() == null) {
                new Attempt(other, position + 1).send();
            }
        }

        @Override
        public void answered(Message answer) {
            if (endpoints.open.remove(this)) {
                silent.remove(server);
                endpoints.answered(server);
                isOver = isOver || accept(answer);
                if (--openAttempts == 0 && !isOver) {
                    rejected(answer);
                }
            }
        }

        @Override
        public void failed(Failure failure) {
            boolean isRefused = failure == Failure.REFUSED;
            fail(isRefused ? "the connection was refused" : "no server answered in time", isRefused);
        }

        void reset() {
            fail("the connection was reset", /* isRefused= */ false);
        }

        private void fail(String why, boolean isRefused) {
            if (!endpoints.open.remove(this)) {
                return;
            }
            endpoints.failed(server);
            if (--openAttempts > 0 || isOver) {
                return;
            }
            if (isRepeatable || isRefused) {
                retry(why, silent.size() < endpoints.servers.get().size());
            } else {
                end(why, true);
            }
        }
    }
}
