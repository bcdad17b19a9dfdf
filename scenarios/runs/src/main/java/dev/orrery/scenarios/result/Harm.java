package dev.orrery.scenarios.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The failed and slow requests of a period. If it has none but has an outage, the waits are those of the outage's requests. Times are in
 * virtual nanoseconds.
 *
 * @param slow the number of requests that took at least {@link ImpactTable#slowFrom}, and did not fail
 * @param first the time at which the first failed or slow request was due, or else the outage started
 * @param last the time at which the last failed or slow request was due, or else the outage ended
 * @param end the time at which all of these requests and the period's outages had ended
 * @param clients the clients of these requests, if they are few and others had none; otherwise empty
 * @param waits where these requests waited; empty if no simulated client sent them
 * @param slowParts the mean latency of the slow successes; null if there are none, or if their parts are unknown
 */
public record Harm(
        long slow,
        long first,
        long last,
        long end,
        List<String> clients,
        List<WaitShare> waits,
        @Nullable LatencyBreakdown slowParts) {}
