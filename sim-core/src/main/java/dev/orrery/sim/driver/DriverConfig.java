package dev.orrery.sim.driver;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.random.Probability;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of the clients' driver.
 *
 * @param loadBalancing the choice of the server for each operation; null for that of the system's own client
 * @param attemptTimeoutNanos timeout of one request in nanoseconds, after which it is retried; 0 for that of the system's own client
 * @param maxPoolSize maximum number of operations at once of all clients in a zone, which share connections; 0 for no limit
 * @param retry limits and delays of retries
 * @param hedging repetition of slow requests; null for none
 * @param circuitBreaker protection of servers that do not answer; null for none
 * @param cacheNanos time for which a client answers reads from its own memory, in nanoseconds; 0 for never
 * @param keepaliveNanos time for which a client keeps to a silent server, in nanoseconds; 0 for no longer than one request
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record DriverConfig(
        @Nullable LoadBalancing loadBalancing,
        long attemptTimeoutNanos,
        int maxPoolSize,
        Retry retry,
        @Nullable Hedging hedging,
        @Nullable CircuitBreaker circuitBreaker,
        long cacheNanos,
        long keepaliveNanos) {

    /** The system's own client: it retries without a limit until the operation times out. */
    public static final DriverConfig DEFAULT = new DriverConfig(null, 0, 0, Retry.UNLIMITED, null, null, 0, 0);

    /** The choice of the server that an operation is sent to first. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public enum LoadBalancing {
        /** The server that answered last: the leader, as far as the client knows. */
        LEADER,
        /** One server, until it does not answer; gRPC's {@code pick_first}. */
        STICKY,
        /** Each server in turn. */
        ROUND_ROBIN,
        /** A random server. */
        RANDOM,
        /** The server with the shortest response time, measured at least every ten seconds. */
        NEAREST
    }

    /**
     * Limits and delays of retries. A redirection to the leader is not a retry.
     *
     * @param maxAttempts maximum number of attempts for an operation, the first one included; 0 for no limit
     * @param initialBackoffNanos delay before the first retry in nanoseconds; 0 for the system's own delays
     * @param maxBackoffNanos maximum delay in nanoseconds
     * @param backoffMultiplier factor by which each delay exceeds the one before it
     * @param jitter random part of each delay
     * @param budget maximum ratio of retries to operations; null for no limit
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public record Retry(
            int maxAttempts,
            long initialBackoffNanos,
            long maxBackoffNanos,
            int backoffMultiplier,
            Jitter jitter,
            @Nullable Probability budget) {

        /** Retries without limits, at the system's own intervals. */
        public static final Retry UNLIMITED = new Retry(0, 0, 20_000_000_000L, 2, Jitter.FULL, null);
    }

    /** The random part of a delay. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public enum Jitter {
        /** None: clients that failed together retry together. */
        NONE,
        /** Half of the delay is random. */
        EQUAL,
        /** The whole delay is random. */
        FULL
    }

    /**
     * Repetition of slow requests on other servers; the first answer counts (Dean and Barroso, The Tail at Scale, 2013).
     *
     * @param delayNanos time without an answer after which another server gets the request too, in nanoseconds
     * @param maxAttempts maximum number of servers that get it, at least 2
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public record Hedging(long delayNanos, int maxAttempts) {}

    /**
     * Protection of servers that do not answer. A client sends nothing to a server whose breaker is open. Then a single request tests it.
     *
     * @param consecutiveFailures number of timeouts in a row that opens the breaker of a server
     * @param openNanos time for which it stays open, in nanoseconds
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public record CircuitBreaker(int consecutiveFailures, long openNanos) {}
}
