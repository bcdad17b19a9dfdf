package dev.orrery.sim.driver;

import dev.orrery.sim.random.Probability;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of the client driver: load balancing, timeouts, retries and related settings.
 *
 * @param loadBalancing the policy that selects a server for each operation; null to let the system's own client choose
 * @param attemptTimeoutNanos timeout of one request in nanoseconds, after which it is retried; 0 to use the timeout of the system's own
 *     client
 * @param maxPoolSize maximum number of concurrent operations across all clients in a zone, which share connections; 0 for no limit
 * @param retry limits and delays of retries
 * @param hedging hedging of slow requests; null for none
 * @param circuitBreaker the circuit breaker for unresponsive servers; null for none
 * @param cacheNanos time for which a client serves reads from its local cache, in nanoseconds; 0 to disable caching
 * @param keepaliveNanos time for which a client keeps using an unresponsive server, in nanoseconds; 0 for no longer than one request
 */
public record DriverConfig(
        @Nullable LoadBalancing loadBalancing,
        long attemptTimeoutNanos,
        int maxPoolSize,
        Retry retry,
        @Nullable Hedging hedging,
        @Nullable CircuitBreaker circuitBreaker,
        long cacheNanos,
        long keepaliveNanos) {

    /** The default configuration, in which the system's own client retries until the operation times out. */
    public static final DriverConfig DEFAULT = new DriverConfig(null, 0, 0, Retry.UNLIMITED, null, null, 0, 0);

    /** A policy for selecting the server that receives an operation's first attempt. */
    public enum LoadBalancing {
        /** The server that responded last, which the client believes to be the leader. */
        LEADER,
        /** The same server until it stops responding, like gRPC's {@code pick_first}. */
        STICKY,
        /** Each server in turn. */
        ROUND_ROBIN,
        /** A random server. */
        RANDOM,
        /** The server with the shortest response time, measured at least every ten seconds. */
        NEAREST
    }

    /**
     * Limits and delays of retries. A redirect to the leader is not a retry.
     *
     * @param maxAttempts maximum number of attempts for an operation, including the first; 0 for no limit
     * @param initialBackoffNanos delay before the first retry in nanoseconds; 0 for the system's own delays
     * @param maxBackoffNanos maximum delay in nanoseconds
     * @param backoffMultiplier factor by which the delay grows with each retry
     * @param jitter random part of each delay
     * @param budget maximum ratio of retries to operations; null for no limit
     */
    public record Retry(
            int maxAttempts,
            long initialBackoffNanos,
            long maxBackoffNanos,
            int backoffMultiplier,
            Jitter jitter,
            @Nullable Probability budget) {

        /** Unlimited retries, with the system's own delays. */
        public static final Retry UNLIMITED = new Retry(0, 0, 20_000_000_000L, 2, Jitter.FULL, null);
    }

    /** The random part of a delay. */
    public enum Jitter {
        /** No jitter, so clients that failed together retry together. */
        NONE,
        /** Half of the delay is random. */
        EQUAL,
        /** The whole delay is random. */
        FULL
    }

    /**
     * The settings for hedged requests. A slow request is also sent to other servers, and the first response is used (Dean and Barroso, The
     * Tail at Scale, 2013).
     *
     * @param delayNanos time without a response after which another server gets the request too, in nanoseconds
     * @param maxAttempts maximum number of servers that get the request, at least 2
     */
    public record Hedging(long delayNanos, int maxAttempts) {}

    /**
     * The circuit breaker settings for unresponsive servers. A client sends nothing to a server while its breaker is open, and then probes
     * the server with a single request.
     *
     * @param consecutiveFailures number of consecutive timeouts that opens the breaker of a server
     * @param openNanos time for which it stays open, in nanoseconds
     */
    public record CircuitBreaker(int consecutiveFailures, long openNanos) {}
}
