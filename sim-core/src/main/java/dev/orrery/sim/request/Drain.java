package dev.orrery.sim.request;

import dev.orrery.sim.request.Request.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An estimate of when the requests in progress would have finished: in the order in which they were due, and at the rate of the responses
 * that arrived while the oldest request waited.
 *
 * <p>By Little's law, this gives the usual latency in a steady state. It gives more if a queue was still growing at the end of the run.
 */
final class Drain {
    /** The responses that are needed to measure a rate. */
    private static final int MIN_RESPONSES = 20;

    private Drain() {}

    /**
     * Returns the requests with an estimated end for each request in progress; empty if there is no queue or no rate.
     *
     * @param end the end of the run, in nanoseconds
     */
    static Optional<List<Request>> of(List<Request> requests, long end) {
        List<Request> waiting = new ArrayList<>(RequestLedger.select(requests, Drain::isInProgress));
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        waiting.sort(Comparator.comparingLong(Request::dueAt));
        long since = waiting.get(0).dueAt();

        long responses = 0;
        long fastest = Long.MAX_VALUE;
        for (Request request : requests) {
            responses += request.isFinished() && request.endedAt() > since ? request.count() : 0;
            fastest = request.succeeded() ? Math.min(fastest, request.latency()) : fastest;
        }
        // Without a queue, the number of requests in progress varies only by chance.
        if (responses < MIN_RESPONSES || (end - since) / 2 < fastest) {
            return Optional.empty();
        }

        List<Request> drained = new ArrayList<>(RequestLedger.select(requests, request -> !isInProgress(request)));
        double nanosPerResponse = (double) (end - since) / responses;
        long position = 0;
        for (Request request : waiting) {
            position += request.count();
            drained.add(request.ending(end + (long) (position * nanosPerResponse), Outcome.OK, request.workNanos()));
        }
        return Optional.of(drained);
    }

    private static boolean isInProgress(Request request) {
        return request.outcome() == Outcome.IN_PROGRESS;
    }
}
