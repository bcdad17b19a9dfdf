package dev.orrery.tcp;

import dev.orrery.sim.node.Timer;
import org.jspecify.annotations.Nullable;

/** TCP keep-alive for one end of a connection. It probes an idle connection, and breaks it if the peer does not respond. */
public final class KeepAlive {
    /**
     * The socket options for keep-alive.
     *
     * @param idleNanos the time without any segment from the peer before the first probe
     * @param intervalNanos the time between probes
     * @param probes the number of unanswered probes after which the connection breaks
     */
    public record Settings(long idleNanos, long intervalNanos, int probes) {}

    private final Tcp network;
    private final Connection connection;
    private @Nullable Settings settings;
    private @Nullable Timer timer;
    private int unanswered;

    KeepAlive(Tcp network, Connection connection) {
        this.network = network;
        this.connection = connection;
    }

    /** Starts keep-alive with these settings, or stops it if they are null. */
    void configure(@Nullable Settings next) {
        settings = next;
        restart();
    }

    /** Starts the idle time again, after a segment from the peer. */
    void restart() {
        unanswered = 0;
        if (settings != null) {
            if (timer == null) {
                timer = network.timer("keep-alive", this::expire);
            }
            timer.set(settings.idleNanos());
        }
    }

    /** Returns whether to give up. As on Linux, a user timeout replaces the number of probes. */
    private boolean hasTimedOut(Settings current) {
        long limit = connection.userTimeoutNanos();
        return limit == 0
                ? unanswered == current.probes()
                : unanswered > 0 && current.idleNanos() + unanswered * current.intervalNanos() >= limit;
    }

    private void expire() {
        if (settings == null || timer == null || !connection.isOpen()) {
            return;
        }
        if (!connection.isIdle()) {
            // Retransmission decides when a connection with unacknowledged data breaks.
            restart();
        } else if (hasTimedOut(settings)) {
            connection.fail("Connection timed out");
        } else {
            unanswered++;
            connection.probe();
            timer.set(settings.intervalNanos());
        }
    }
}
