package dev.orrery.sim.request;

import dev.orrery.sim.request.Request.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
     * Returns the requests with an estimated end for each queued request; empty if no operation has a queue and a rate.
     *
     * @param end the end of the run, in nanoseconds
     */
    static Optional<List<Request>> of(List<Request> requests, long end) {
        // Each operation drains separately, because a read need not wait for the slower writes.
        Map<String, List<Request>> waiting = RequestLedger.select(requests, Drain::isInProgress).stream()
                .sorted(Comparator.comparingLong(Request::dueAt))
                .collect(Collectors.groupingBy(Request::name, TreeMap::new, Collectors.toList()));
        waiting.replaceAll((name, queue) -> finished(queue, requests, end));
        waiting.values().removeIf(List::isEmpty);
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        List<Request> drained = new ArrayList<>(requests);
        drained.removeIf(request -> isInProgress(request) && waiting.containsKey(request.name()));
        waiting.values().forEach(drained::addAll);
        return Optional.of(drained);
    }

    /** Returns one operation's requests in progress as successes; none if they are no queue or have no rate. */
    private static List<Request> finished(List<Request> queue, List<Request> all, long end) {
        Request oldest = queue.get(0);
        long responses = 0;
        long ahead = 0;
        long fastest = Long.MAX_VALUE;
        for (Request request : all) {
            if (request.isFinished() && request.name().equals(oldest.name())) {
                long meanwhile = request.endedAt() > oldest.dueAt() ? size(request) : 0;
                responses += meanwhile;
                ahead += request.dueAt() <= oldest.dueAt() ? meanwhile : 0;
                fastest = request.succeeded() ? Math.min(fastest, request.latency()) : fastest;
            }
        }
        // Without a queue, the number of requests in progress varies only by chance.
        long waited = end - oldest.dueAt();
        if (responses < MIN_RESPONSES || waited / 2 < fastest) {
            return List.of();
        }

        // Responses that overtook a queue, such as an idle server's responses, do not shorten it.
        long drained = ahead >= MIN_RESPONSES ? ahead : responses;
        List<Request> finished = new ArrayList<>();
        double position = 0;
        for (Request request : queue) {
            position += size(request);
            finished.add(request.ending(end + (long) (position * waited / drained), Outcome.OK, request.workNanos()));
        }
        return finished;
    }

    /** Returns the number of requests that an entry stands for, including a step that is not counted for its sequence. */
    private static long size(Request request) {
        return Math.max(1, request.count());
    }

    private static boolean isInProgress(Request request) {
        return request.outcome() == Outcome.IN_PROGRESS;
    }
}
