package dev.orrery.scenarios.result;

import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests and outages during overlapping faults and the recovery from them, or at all other times. Times are in virtual nanoseconds.
 *
 * @param faults the IDs of the faults; empty for the time without a fault
 * @param kinds the distinct kinds of these faults
 * @param label a short description, such as {@code partition n1 (leader)}; empty in a sweep
 * @param until the end of the last fault; null if it did not end
 * @param effective false for a fault without effect, which has no requests
 * @param p99 null if no request has a latency
 * @param outage the longest outage; null if there was none
 * @param recoveredAfter the time from {@code from} until the last failed or slow request ended; 0 if there was none, and null if unknown
 * @param parts the requests of each zone or operation, if their success rates or outages differ; empty in a sweep
 * @param zoneOutages the longest outage of each zone that had any, with the keys of {@code parts}; empty in a sweep
 */
public record ImpactPeriod(
        List<String> faults,
        List<String> kinds,
        String label,
        long from,
        @Nullable Long until,
        boolean effective,
        RequestCounts requests,
        @Nullable Measured p99,
        @Nullable Measured outage,
        @Nullable Measured recoveredAfter,
        Map<String, RequestCounts> parts,
        Map<String, Measured> zoneOutages) {

    /** Returns the number of requests that did not succeed in time. */
    public long missed() {
        return requests.decided() - requests.ok();
    }

    /** Returns the time and the faults, such as {@code 5s..9s partition n1 (leader)}. */
    public String title() {
        String end = until == null ? "..end" : until == from ? "" : ".." + Durations.brief(until);
        return faults.isEmpty() ? label : Durations.brief(from) + end + " " + label;
    }
}
