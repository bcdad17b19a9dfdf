package dev.orrery.sim.exhibit;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The requests that the proxies of a load balancer sent to one server. Each retry counts as a request. Latencies are measured at the proxy,
 * and a request without a response counts with the time that it waited. They are 0 if there was no request.
 *
 * @param name the name of the node
 * @param failures the number of requests that were refused or reset, or that timed out
 * @param unfinished the number of requests that were still waiting at the end of the run, or when their proxy crashed
 * @param hits the number of responses from the server's cache
 * @param misses the number of responses whose key was not in the cache; 0 without a cache
 * @param atLeastFrom the shortest unusually long wait without a response, in nanoseconds; null if there is none
 */
public record BackendLoad(
        String name,
        long requests,
        long failures,
        long unfinished,
        long hits,
        long misses,
        long meanNanos,
        long p50Nanos,
        long p99Nanos,
        @Nullable Long atLeastFrom) {
    /** The name of the {@link Exhibit.Curves} with the number of proxies that exclude each server, which the timeline also shows. */
    public static final String EXCLUDED = "excluded-servers";

    /** Returns the percentage of cache lookups on some servers that were hits; empty if there was no lookup. */
    public static Optional<Double> hitPercent(List<BackendLoad> servers) {
        long hits = servers.stream().mapToLong(BackendLoad::hits).sum();
        long lookups = hits + servers.stream().mapToLong(BackendLoad::misses).sum();
        return lookups == 0 ? Optional.empty() : Optional.of(100.0 * hits / lookups);
    }
}
