package dev.orrery.scenarios.result;

import java.util.List;

/**
 * A period in which clients were waiting and no operation succeeded, long enough for users to notice.
 *
 * @param from the start time in virtual nanoseconds
 * @param to the end time in virtual nanoseconds
 * @param scope the affected clients, such as {@code clients in zone a}, or the affected share of the requests; empty if no operation succeeded at all
 * @param faults the faults that were active when the outage started, by their ids in the plan. For a partial outage, the faults of its period
 * @param reason the system's explanation, such as {@code no leader since 10s}; empty if it has none
 * @param end the last event before the first response that may have ended the outage, such as {@code 2ms after n2 became leader}; empty if
 *     there was none, {@code with the run} if no response arrived
 * @param operations the operations that waited longest, by their indices in the history
 */
public record Outage(
        long from, long to, String scope, List<String> faults, String reason, String end, List<Integer> operations) {
    /** Copies the lists. */
    public Outage {
        faults = List.copyOf(faults);
        operations = List.copyOf(operations);
    }

    /** Returns the duration in nanoseconds. */
    public long length() {
        return to - from;
    }

    /** Returns whether no operation at all succeeded. */
    public boolean isTotal() {
        return scope.isEmpty();
    }
}
