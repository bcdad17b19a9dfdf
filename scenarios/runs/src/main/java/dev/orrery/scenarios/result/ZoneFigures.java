package dev.orrery.scenarios.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of the clients in one zone.
 *
 * @param clients the number of clients
 * @param operations the number of their operations by result
 * @param latency the latencies of their completed operations; null if none completed
 * @param outages the user-visible periods without a successful operation in this zone
 * @param requests the outcomes and latencies of all their requests that were due after the warm-up
 */
public record ZoneFigures(
        String zone,
        int clients,
        OperationCounts operations,
        @Nullable LatencyFigures latency,
        List<Outage> outages,
        RequestFigures requests) {
    /** The minimum difference between two outage durations that counts as noticeable, in nanoseconds. */
    public static final long MIN_OUTAGE_NANOS = 100_000_000;

    /** Copies the list. */
    public ZoneFigures {
        outages = List.copyOf(outages);
    }

    /** Returns the duration of the longest outage in nanoseconds; 0 if there was none. */
    public long longestOutage() {
        return outages.stream().mapToLong(Outage::length).max().orElse(0);
    }
}
