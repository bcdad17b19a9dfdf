package dev.orrery.sim.history;

import dev.orrery.sim.request.RequestCounts;
import java.util.List;
import java.util.Map;

/**
 * The way in which a run measured its history, and the requests that the history lacks. Times are in virtual nanoseconds.
 *
 * @param from the time from which due requests were measured
 * @param until the time from which they were no longer measured
 * @param timeout the time from when a request was due until its deadline
 * @param operation the operation whose latency stands for all, such as the acquisition of a lock; empty if there is none
 * @param completed the number of completed operations in the whole history
 * @param cancelled the indices of the operations whose clients were killed before their deadline
 * @param doubt why these requests cannot show that a limit is met; empty if they can
 * @param zones the requests of each zone in which a limit has to hold, and of all clients under the empty name
 */
public record Measurement(
        long from,
        long until,
        long timeout,
        String operation,
        long completed,
        List<Integer> cancelled,
        String doubt,
        Map<String, Requests> zones) {
    /**
     * The requests of some clients.
     *
     * @param counts their outcomes
     * @param withUnsent their outcomes together with the requests that waiting clients of a closed loop would have sent
     * @param responses the successful responses that count towards the throughput
     * @param unsent by the index of a finished operation, the number of those requests that its client would have sent while it waited
     * @param unlisted the number of requests that count towards a latency, but are not among the finished operations of the measured period
     * @param outage the longest outage, followed by the length that it may have had; empty if there was nothing to measure
     */
    public record Requests(
            RequestCounts counts,
            RequestCounts withUnsent,
            long responses,
            Map<Integer, Long> unsent,
            long unlisted,
            List<Long> outage) {}

    /** Returns the number of completed operations that a copy of the history lacks, for example because it was truncated. */
    public long removedFrom(History copy) {
        return Math.max(0, completed - completedIn(copy));
    }

    /** Counts the completed operations of a history. */
    public static long completedIn(History history) {
        return history.operations().stream()
                .filter(operation -> operation.completedAt() != Operation.NEVER)
                .count();
    }
}
