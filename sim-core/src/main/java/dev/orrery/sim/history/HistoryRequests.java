package dev.orrery.sim.history;

import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.Request.Outcome;
import java.util.List;

/** The conversion of a history's operations to entries of a request ledger. All times are in nanoseconds. */
public final class HistoryRequests {

    private HistoryRequests() {}

    /** Returns the requests of operations whose timeouts are unknown, in a recording that ended at the given time. */
    public static List<Request> of(List<Operation> operations, long end) {
        return operations.stream()
                .map(operation -> of(operation, Long.MAX_VALUE, end, Outcome.IN_PROGRESS))
                .toList();
    }

    /**
     * Returns the request of an operation.
     *
     * @param end the time until which its client waited if the operation is open
     * @param ifOpen its outcome if it is open and has not missed its deadline
     */
    public static Request of(Operation operation, long timeout, long end, Outcome ifOpen) {
        Outcome outcome = switch (operation.outcome()) {
            case OK -> Outcome.OK;
            case FAIL -> Outcome.FAILED;
            case INFO -> Outcome.UNKNOWN;
            case OPEN -> ifOpen;
        };
        return new Request(
                operation.index(),
                operation.client(),
                operation.f(),
                operation.key(),
                operation.intendedAt(),
                operation.invokedAt(),
                operation.completedAt() == Operation.NEVER ? end : operation.completedAt(),
                timeout,
                operation.workNanos(),
                outcome,
                1);
    }
}
