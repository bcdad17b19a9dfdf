package dev.orrery.algorithms.lock;

import dev.orrery.sim.node.Clock;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Inspectable;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.time.Durations;
import java.util.Collections;
import java.util.Map;

/**
 * The client's timer for a lease, by its own clock. It reports once if the lease expires before the lock is released.
 */
public final class LeaseTimer implements Inspectable {
    private static final long NONE = Long.MIN_VALUE;

    private final Clock clock;
    private final Timer end;
    private long until = NONE;
    private final Runnable cleanUp;
    private Runnable lost = () -> {};
    private long revocations;

    /**
     * Creates a timer that does not run yet.
     *
     * @param cleanUp called first when the lease expires, for the lock's own clean-up
     */
    public LeaseTimer(Host host, Runnable cleanUp) {
        this.cleanUp = cleanUp;
        clock = host.clock();
        end = host.timer("tenure", this::check);
    }

    /** Sets the callback for an expired lease. */
    public void whenExpired(Runnable listener) {
        lost = listener;
    }

    /** Starts or extends the lease to a time in nanoseconds; it never gets shorter. Returns whether it has not expired yet. */
    public boolean extendTo(long time) {
        until = Math.max(until, time);
        boolean valid = isValid();
        if (valid && !end.isSet()) {
            end.set(remainingNanos());
        }
        return valid;
    }

    /** The remaining time in nanoseconds; 0 if the lease has expired or does not exist. */
    public long remainingNanos() {
        return isValid() ? until - clock.monotonic() : 0;
    }

    /** Whether the lease is valid. */
    public boolean isValid() {
        return until != NONE && clock.monotonic() < until;
    }

    /** Stops the timer, because the lock was released or never acquired. */
    public void stop() {
        until = NONE;
        end.cancel();
    }

    /** The number of leases that a server has ended before they expired by this clock. */
    public long revocations() {
        return revocations;
    }

    /** Ends a running lease, because it expired or the server said so, and reports it. */
    public void expire() {
        revocations += isValid() ? 1 : 0;
        abandon();
    }

    /** Ends a running lease by the client's own decision, which is not a revocation, and reports it. */
    public void abandon() {
        if (until != NONE) {
            stop();
            cleanUp.run();
            lost.run();
        }
    }

    private void check() {
        if (isValid()) {
            end.set(remainingNanos());
        } else {
            expire();
        }
    }

    @Override
    public Map<String, Object> inspect() {
        return until == NONE ? Collections.emptyMap() : Collections.singletonMap("leaseEnd", readable(until));
    }

    /** Formats a time in nanoseconds, truncated to milliseconds. */
    public static String readable(long time) {
        return Durations.format(time - time % 1_000_000);
    }
}
