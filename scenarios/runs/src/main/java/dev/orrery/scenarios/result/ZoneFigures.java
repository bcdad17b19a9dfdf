package dev.orrery.scenarios.result;

import java.util.List;
import java.util.function.ToLongFunction;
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

    /**
     * Returns whether users in different zones would notice a difference: a median or 99th percentile latency that is 20% higher, an outage
     * that is 100 ms longer, or a success rate that differs by more than one percentage point.
     */
    public static boolean differ(List<ZoneFigures> zones) {
        return zones.stream().anyMatch(zone -> zone.latency == null)
                || isApart(zones, zone -> overall(zone).p50())
                || isApart(zones, zone -> overall(zone).p99())
                || spread(zones, ZoneFigures::longestOutage) >= MIN_OUTAGE_NANOS
                || spread(
                                zones,
                                zone -> 100
                                        * zone.requests.counts().ok()
                                        / Math.max(1, zone.requests.counts().decided()))
                        > 1;
    }

    private static LatencyFigures overall(ZoneFigures zone) {
        return zone.requests.latency().get(0);
    }

    private static boolean isApart(List<ZoneFigures> zones, ToLongFunction<ZoneFigures> latency) {
        return 6 * spread(zones, latency)
                > zones.stream().mapToLong(latency).max().orElse(0);
    }

    private static long spread(List<ZoneFigures> zones, ToLongFunction<ZoneFigures> figure) {
        return zones.stream().mapToLong(figure).max().orElse(0)
                - zones.stream().mapToLong(figure).min().orElse(0);
    }
}
