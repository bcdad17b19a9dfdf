package dev.orrery.algorithms.transaction.db;

import dev.orrery.sim.exhibit.Exhibit.Curve;
import dev.orrery.sim.exhibit.Exhibit.Point;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Numbers that change during a run, for a chart: the maximum of each in intervals of virtual time. If there are too many intervals, their length is
 * doubled.
 */
final class Peaks {
    private static final int MAX_INTERVALS = 240;

    private final Map<String, Series> all = new TreeMap<>();
    private long intervalNanos = 20_000_000;

    private static final class Series {
        final long[] maxima = new long[MAX_INTERVALS];
        int interval;
        long latest;

        /** Extends the latest number to an interval. */
        void proceed(int next) {
            if (next > interval) {
                Arrays.fill(maxima, interval + 1, next + 1, latest);
                interval = next;
            }
        }

        void halve() {
            for (int i = 0; i < MAX_INTERVALS; i++) {
                maxima[i] = 2 * i < MAX_INTERVALS ? Math.max(maxima[2 * i], maxima[2 * i + 1]) : 0;
            }
            interval /= 2;
        }
    }

    /** Records that a number, at first 0, has changed by a difference. */
    void add(String name, long difference, long at) {
        while (at / intervalNanos >= MAX_INTERVALS) {
            all.values().forEach(Series::halve);
            intervalNanos *= 2;
        }
        Series series = all.computeIfAbsent(name, first -> new Series());
        series.proceed((int) (at / intervalNanos));
        series.latest += difference;
        series.maxima[series.interval] = Math.max(series.maxima[series.interval], series.latest);
    }

    /** Returns the numbers that were not always 0. */
    List<Curve> curves() {
        return all.entrySet().stream()
                .filter(series -> Arrays.stream(series.getValue().maxima).anyMatch(maximum -> maximum > 0))
                .map(series -> new Curve(series.getKey(), points(series.getValue())))
                .toList();
    }

    private List<Point> points(Series series) {
        List<Point> points = new ArrayList<>(List.of(new Point(0, series.maxima[0])));
        for (int i = 1; i <= series.interval; i++) {
            if (series.maxima[i] != series.maxima[i - 1]) {
                points.add(new Point(i * intervalNanos, series.maxima[i]));
            }
        }
        if (series.latest != series.maxima[series.interval]) {
            points.add(new Point((series.interval + 1) * intervalNanos, series.latest));
        }
        return points;
    }
}
