package dev.orrery.scenarios.result;

import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests and outages of a stretch of time in which no fault starts or ends, or of the time without a fault.
 * Times are in virtual nanoseconds.
 *
 * @param faults the IDs of the active and instantaneous faults, or else of the faults that ended at its start; empty for the time without a fault
 * @param kinds the distinct kinds of these faults
 * @param during the kinds of the active faults that had started earlier
 * @param label a short description, such as {@code partition n1 (leader)}
 * @param until the end of the last fault; null if it did not end
 * @param countedUntil the end of the stretch, or {@link #END}; null without a fault, or if it is unknown
 * @param effective false for a fault without effect, which has no requests
 * @param p99 null if no request has a latency
 * @param outage the longest outage; null if there was none
 * @param recoveredAfter the time from {@code from} until the harm ended; 0 if there was none, a lower bound if its end is unknown, and null if no request shows either
 * @param parts the requests of each zone or operation, if their success rates or outages differ
 * @param zoneOutages the longest outage of each zone that had any, with the keys of {@code parts}
 * @param successions by role, such as {@code leader}, the time from {@code from} until a node took the role that another node lost in this period
 * @param hitRate the percentage of cache lookups that were hits, such as {@code 49.5%}; null if there was none, or if it was not recorded
 * @param harm its failed and slow requests; null if it has none and no outage, or if they were not recorded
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
        Map<String, Measured> zoneOutages,
        Map<String, Measured> successions,
        @Nullable String hitRate,
        @Nullable Harm harm) {

    /** The end of the run. */
    public static final long END = -1;

    /** The label of the time without a fault. */
    public static final String NO_FAULT = "no fault";

    /** The start of the label of a fault that has ended. */
    public static final String AFTER = "after ";

    /** Returns the period of a fault that had no effect. */
    public static ImpactPeriod withoutEffect(ExecutedFault fault, String label) {
        Long until = fault.until() == ExecutedFault.NEVER ? null : (Long) fault.until();
        return new ImpactPeriod(
                List.of(fault.id()),
                List.of(fault.planned().fault().kind()),
                List.of(),
                label,
                fault.at(),
                until,
                Objects.requireNonNullElse(until, END),
                /* effective= */ false,
                RequestCounts.NONE,
                null,
                null,
                null,
                Map.of(),
                Map.of(),
                Map.of(),
                null,
                null);
    }

    /** Returns the number of requests that did not succeed in time. */
    public long missed() {
        return requests.missed();
    }

    /** Returns the number of slow requests. */
    public long slow() {
        return harm == null ? 0 : harm.slow();
    }

    /** Returns the value of the metric {@code unavailable}: the longest outage of all clients or of a zone; null if there was none. */
    public @Nullable Measured unavailable() {
        return Stream.concat(Stream.ofNullable(outage), zoneOutages.values().stream())
                .max(Comparator.comparingLong(Measured::nanos))
                .orElse(null);
    }

    /** Returns the kinds of its faults, such as {@code kill + pause} or {@code after kill}. */
    public String kindLabel() {
        return faults.isEmpty()
                ? NO_FAULT
                : (until != null && until <= from ? AFTER : "") + String.join(" + ", new TreeSet<>(kinds));
    }

    /** Returns its time, such as {@code 5s..9s}; for the time without a fault, its label. */
    public String span() {
        Long last = countedUntil == null || !effective ? until : countedUntil;
        String end = last == null || last == END
                ? "..end"
                : Durations.brief(last).equals(Durations.brief(from)) ? "" : ".." + Durations.brief(last);
        return faults.isEmpty() ? label : Durations.brief(from) + end;
    }
}
