package dev.orrery.scenarios.study.lock;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.SpanPlot;
import dev.orrery.reports.plot.SpanPlot.Kind;
import dev.orrery.reports.plot.SpanPlot.Lane;
import dev.orrery.reports.plot.SpanPlot.Span;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** A chart of the clients that believed they held the lock, with their fencing tokens and with overlaps. */
final class HolderTimeline {
    private static final double SECOND = 1e9;

    private final List<Holding> all;

    private HolderTimeline(List<Holding> all) {
        this.all = all;
    }

    /** Returns the chart of a run, with a lane for each client. */
    static SpanPlot of(String name, String title, History history) {
        HolderTimeline timeline = new HolderTimeline(Holding.of(history));
        return new SpanPlot(
                name,
                title,
                Axis.close("virtual time (s)"),
                SpanPlot.words("holds", "waits", "two holders", "absent"),
                timeline.all.stream()
                        .map(Holding::client)
                        .distinct()
                        .sorted()
                        .map(client -> new Lane(client, timeline.spans(client)))
                        .toList());
    }

    private List<Span> spans(String client) {
        List<Span> spans = new ArrayList<>();
        for (Holding holding : all) {
            if (holding.client().equals(client)) {
                spans.add(span(holding.requestedAt(), holding.from(), Kind.WAITING, ""));
                addPieces(holding, spans);
            }
        }
        return spans;
    }

    /** Adds a holding in pieces, divided where another client begins or ends to hold the lock. */
    private void addPieces(Holding holding, List<Span> spans) {
        long[] cuts = all.stream()
                .flatMapToLong(other -> LongStream.of(other.from(), other.until()))
                .filter(time -> holding.from() <= time && time <= holding.until())
                .sorted()
                .distinct()
                .toArray();
        String label = holding.fence() == 0 ? "" : Long.toString(holding.fence());
        for (int i = 1; i < cuts.length; i++) {
            long begin = cuts[i - 1];
            boolean shared =
                    all.stream().anyMatch(other -> !other.client().equals(holding.client()) && other.covers(begin));
            spans.add(span(begin, cuts[i], shared ? Kind.WRONG : Kind.GOOD, label));
        }
    }

    private static Span span(long from, long to, Kind kind, String label) {
        return new Span(from / SECOND, to / SECOND, kind, label);
    }

    /**
     * A period in which a client believes to hold the lock: from the response to its acquisition until it starts the
     * release. Times are in nanoseconds of virtual time.
     *
     * @param requestedAt the time of the request
     * @param from the time of the response
     * @param until the time of the release
     * @param fence the fencing token; 0 if there is none
     */
    private record Holding(String client, long requestedAt, long from, long until, long fence) {

        /** Returns all holdings of a run, ordered by their beginning. */
        static List<Holding> of(History history) {
            List<Holding> all = new ArrayList<>();
            Map<String, Holding> open = new LinkedHashMap<>();
            for (History.Event event : history.events()) {
                Operation operation = event.operation();
                String client = operation.client();
                if (operation.f().equals("acquire")
                        && !event.invocation()
                        && operation.output() instanceof Long fence) {
                    long from = operation.completedAt();
                    open.put(client, new Holding(client, operation.invokedAt(), from, history.lastAt(), fence));
                } else if (operation.f().equals("release") && event.invocation()) {
                    Holding ended = open.remove(client);
                    if (ended != null) {
                        all.add(ended.until(operation.invokedAt()));
                    }
                }
            }
            all.addAll(open.values());
            all.sort(Comparator.comparingLong(Holding::from));
            return all;
        }

        private Holding until(long end) {
            return new Holding(client, requestedAt, from, end, fence);
        }

        /** Returns whether the client holds the lock at this time. */
        boolean covers(long time) {
            return from <= time && time < until;
        }
    }
}
