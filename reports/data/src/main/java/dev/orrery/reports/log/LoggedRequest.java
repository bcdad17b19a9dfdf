package dev.orrery.reports.log;

import dev.orrery.sim.history.Operation;
import dev.orrery.sim.request.Request.Outcome;
import java.util.Locale;
import java.util.Objects;

/**
 * A request in a log. A string that the log lacks is empty.
 *
 * @param start nanoseconds since 1970 or since the start of the test, or {@link #UNKNOWN}
 * @param duration nanoseconds, or {@link #UNKNOWN}
 * @param label the name that a load test gave the request, or else its method and path
 * @param outcome {@code OK}, {@code FAILED}, {@code UNKNOWN} or {@code IN_PROGRESS}
 * @param message the tool's explanation of a failure, such as the text of a failed assertion
 * @param key the field named key, or else the URL with its query, with one character per byte
 * @param pool the backend, upstream or target group
 * @param server the last server that the balancer tried
 * @param retriedAfter the first server that the balancer tried, if it then tried again
 */
public record LoggedRequest(
        long start,
        long duration,
        String label,
        String status,
        Outcome outcome,
        String message,
        String key,

        String pool,
        String server,
        String retriedAfter,
        RequestKind kind) {
    /** A time that the log lacks. */
    public static final long UNKNOWN = Long.MIN_VALUE;

    /** Returns an operation of a history, which starts when it was due. */
    public static LoggedRequest of(Operation operation) {
        long start = operation.intendedAt();
        long duration = operation.completedAt() == Operation.NEVER ? UNKNOWN : operation.completedAt() - start;
        String status = operation.outcome().name().toLowerCase(Locale.ROOT);
        Outcome outcome = Objects.requireNonNull(Outcomes.ofWord(status));
        String error = Objects.toString(operation.error(), "");
        return new LoggedRequest(
                start, duration, operation.f(), status, outcome, error, "", "", "", "", RequestKind.SERVED);
    }

    /** Returns this request with another duration in nanoseconds. */
    public LoggedRequest withDuration(long nanos) {
        return new LoggedRequest(start, nanos, label, status, outcome, message, key, pool, server, retriedAfter, kind);
    }
}
