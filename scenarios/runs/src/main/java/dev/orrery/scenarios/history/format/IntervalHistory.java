package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds a history from operations with start and end, in any order. Each operation is a process of its own, because
 * the client may be unknown, or may have had several operations open at once. Operations that share a timestamp are concurrent.
 */
final class IntervalHistory {

    /** The end of an operation with an unknown outcome. */
    static final long NEVER = Long.MAX_VALUE;

    /**
     * One operation.
     *
     * @param start at least 0
     * @param end at least {@code start}, or {@link #NEVER}
     */
    record Interval(
            String client,
            String f,
            @Nullable Object key,
            @Nullable Object input,
            @Nullable Object output,
            long start,
            long end) {}

    /** A start or an end; of equal times, the starts come first. */
    private record Edge(long at, boolean end, int interval) {}

    private static final Comparator<Edge> ORDER =
            Comparator.comparingLong(Edge::at).thenComparing(Edge::end).thenComparingInt(Edge::interval);

    private final List<Interval> intervals = new ArrayList<>();

    private final Map<Integer, Long> places = new HashMap<>();

    void add(Interval interval) {
        intervals.add(interval);
    }

    /** Sets the {@linkplain History#placeOf place} of the next operation. */
    void placeNext(long place) {
        places.put(intervals.size(), place);
    }

    /** Returns the history of all operations. */
    History history() {
        List<Edge> edges = new ArrayList<>();
        for (int i = 0; i < intervals.size(); i++) {
            Interval interval = intervals.get(i);
            edges.add(new Edge(interval.start(), false, i));
            if (interval.end() != NEVER) {
                edges.add(new Edge(interval.end(), true, i));
            }
        }
        edges.sort(ORDER);
        History history = new History();
        int[] index = new int[intervals.size()];
        for (Edge edge : edges) {
            Interval interval = intervals.get(edge.interval());
            if (edge.end()) {
                history.ok(index[edge.interval()], interval.output(), edge.at());
            } else {
                index[edge.interval()] = history.invoke(
                        history.size(),
                        interval.client(),
                        interval.f(),
                        interval.key(),
                        interval.input(),
                        edge.at(),
                        edge.at());
            }
        }
        places.forEach((interval, place) -> history.tookEffect(index[interval], place));
        return history;
    }

    /** Numbers the events of a history. The invocation of operation i is at index 2i, and its completion at 2i + 1. */
    static long[] positions(History history, long first) {
        long[] positions = new long[2 * history.size()];
        long next = first;
        for (History.Event event : history.events()) {
            positions[2 * event.operation().index() + (event.invocation() ? 0 : 1)] = next++;
        }
        return positions;
    }
}
