package dev.orrery.reports.balance;

import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.exhibit.BackendLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The requests that the caches passed on to the origin in one run.
 *
 * @param from the time in nanoseconds of the run's change
 * @param span the time of the last arrival
 * @param hitRate the fraction of the responses since the change that came from a cache
 * @param since the number of the requests that started at or after each of some times
 */
record OriginRequests(long from, long span, double hitRate, Map<Long, Long> since) {
    /** Chance decides the ratio of fewer requests. */
    private static final int MIN_REQUESTS = 20;

    /** The origin load as a multiple of the usual load, averaged over the first nanoseconds after a change. */
    record Point(long nanos, double load) {}

    /** Counts the requests after a change, and after the time at which other runs have their fault. */
    static OriginRequests of(FinishedRun run, long from, long failureTime, long span) {
        Map<Long, Long> since = new TreeMap<>();
        for (long start : List.of(from, failureTime)) {
            LongStream.concat(LongStream.of(0), periods(start, span))
                    .forEach(period -> since.computeIfAbsent(start + period, time -> count(run.backendsSince(time))));
        }
        List<BackendLoad> servers = run.backendsSince(from);
        long hits = servers.stream().mapToLong(BackendLoad::hits).sum();
        return new OriginRequests(from, span, (double) hits / Math.max(1, hits + count(servers)), since);
    }

    private static long count(List<BackendLoad> servers) {
        return servers.stream()
                .mapToLong(server -> server.requests() - server.failures() - server.hits())
                .sum();
    }

    /** Returns round periods such as 1, 2, 5 and 10 seconds, which end before the last arrival. */
    private static LongStream periods(long start, long span) {
        return LongStream.iterate(1_000_000, power -> power < span, power -> 10 * power)
                .flatMap(power -> LongStream.of(power, 2 * power, 5 * power))
                .filter(period -> 200 * period >= span && start + period < span);
    }

    /** Compares this run with the run without a change, for the same requests. The last point covers the whole run. */
    List<Point> over(OriginRequests usual) {
        List<Point> points = new ArrayList<>();
        periods(from, span).forEach(period -> {
            long expected = usual.since(from) - usual.since(from + period);
            if (expected >= MIN_REQUESTS) {
                points.add(new Point(period, (double) (since(from) - since(from + period)) / expected));
            }
        });
        if (usual.since(from) > 0) {
            points.add(new Point(span - from, (double) since(from) / usual.since(from)));
        }
        return points;
    }

    private long since(long time) {
        return Objects.requireNonNull(since.get(time));
    }
}
