package dev.orrery.scenarios.log;

import dev.orrery.sim.request.Request.Outcome;

/**
 * A request in a log. A string that the log lacks is empty.
 *
 * @param start nanoseconds since 1970 or since the start of the test, or {@link #UNKNOWN}
 * @param duration nanoseconds, or {@link #UNKNOWN}
 * @param label the name that a load test gave the request, or else its method and path
 * @param outcome {@code OK}, {@code FAILED} or {@code UNKNOWN}
 * @param message the tool's explanation of a failure, such as the text of a failed assertion
 * @param key the field named key, or else the URL with its query, with one character per byte
 * @param client the client's address without its port
 * @param pool the backend, upstream or target group
 * @param server the last server that the balancer tried
 * @param retriedAfter the first server that the balancer tried, if it then tried again
 * @param bytes the size of the response; 0 if the log lacks it
 */
public record LoggedRequest(
        long start,
        long duration,
        String label,
        String status,
        Outcome outcome,
        String message,
        String key,
        String client,
        String pool,
        String server,
        String retriedAfter,
        long bytes) {
    /** A time that the log lacks. */
    public static final long UNKNOWN = Long.MIN_VALUE;
}
