package dev.orrery.sim.request;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The number of requests that were due, by outcome. A request's deadline is its timeout after the time at which it was due.
 *
 * @param ok requests that succeeded by their deadline
 * @param late requests that succeeded after their deadline
 * @param failed requests that were sent and definitely had no effect
 * @param unknown requests that were sent and whose effect is unknown
 * @param neverSent requests that missed their deadline and never left their client
 * @param inProgress requests that could still have succeeded in time when the run ended
 * @param cancelled requests whose client was killed, or whose load ended, before their deadline
 */
public record RequestCounts(
        long ok, long late, long failed, long unknown, long neverSent, long inProgress, long cancelled) {

    /** No requests. */
    public static final RequestCounts NONE = new RequestCounts(0, 0, 0, 0, 0, 0, 0);

    /** Returns the number of all requests. */
    public long due() {
        return decided() + inProgress + cancelled;
    }

    /** Returns the number of requests that have met or missed their deadline, to which all percentages refer. */
    public long decided() {
        return ok + failedOrLate() + unknown;
    }

    /** Returns the number of decided requests that did not succeed in time. */
    public long missed() {
        return decided() - ok;
    }

    /** Returns the number of requests that the metric {@code failed} covers: the failed, late and unsent requests. */
    public long failedOrLate() {
        return failed + late + neverSent;
    }

    /** Returns the sum of both counts. */
    public RequestCounts plus(RequestCounts other) {
        return new RequestCounts(
                ok + other.ok,
                late + other.late,
                failed + other.failed,
                unknown + other.unknown,
                neverSent + other.neverSent,
                inProgress + other.inProgress,
                cancelled + other.cancelled);
    }

    /** Returns the counts by the names that summaries and charts use, starting with {@code ok}. */
    public Map<String, Long> byOutcome() {
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("ok", ok);
        counts.put("late", late);
        counts.put("failed", failed);
        counts.put("unknown", unknown);
        counts.put("never sent", neverSent);
        counts.put("in progress", inProgress);
        counts.put("cancelled", cancelled);
        return counts;
    }
}
