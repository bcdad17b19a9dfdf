package dev.orrery.scenarios.result;

import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests and outages during a fault and the recovery from it, or at all other times. Times are in virtual nanoseconds.
 *
 * @param faults the IDs of the faults, several if their effects cannot be separated; empty for the time without a fault
 * @param kinds the distinct kinds of these faults
 * @param during the kinds of the earlier faults that were still active
 * @param label a short description, such as {@code partition n1 (leader)}; empty in a sweep
 * @param until the end of the last fault; null if it did not end
 * @param countedUntil the time before which its requests were due, or {@link #END}; null without a fault, and before 0.6.0
 * @param effective false for a fault without effect, which has no requests
 * @param p99 null if no request has a latency
 * @param outage the longest outage; null if there was none
 * @param recoveredAfter the time from {@code from} until new requests were served normally; 0 if none failed or was slow, and null if unknown
 * @param parts the requests of each zone or operation, if their success rates or outages differ; empty in a sweep
 * @param zoneOutages the longest outage of each zone that had any, with the keys of {@code parts}; empty in a sweep
 */
public record ImpactPeriod(
        List<String> faults,
        List<String> kinds,
        List<String> during,
        String label,
        long from,
        @Nullable Long until,
        @Nullable Long countedUntil,
        boolean effective,
        RequestCounts requests,
        @Nullable Measured p99,
        @Nullable Measured outage,
        @Nullable Measured recoveredAfter,
        Map<String, RequestCounts> parts,
        Map<String, Measured> zoneOutages) {

    /** The end of the run. */
    public static final long END = -1;

    /** Returns the number of requests that did not succeed in time. */
    public long missed() {
        return requests.missed();
    }

    /** Returns whether a fault had an effect, but its requests do not show when clients recovered from it. */
    public boolean isRecoveryUnknown() {
        return recoveredAfter == null && effective && !faults.isEmpty();
    }

    /** Returns the counted time and the faults, such as {@code 5s..9s partition n1 (leader)}. */
    public String title() {
        Long last = countedUntil == null || !effective ? until : countedUntil;
        String end = last == null || last == END
                ? "..end"
                : Durations.brief(last).equals(Durations.brief(from)) ? "" : ".." + Durations.brief(last);
        return faults.isEmpty() ? label : Durations.brief(from) + end + " " + label;
    }
}
