package dev.orrery.scenarios.study.capacity;

import dev.orrery.scenarios.study.trials.ParallelSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The search for the highest load whose latency is within the limit, with one seed. */
final class CapacitySearch {
    static final long LOWEST_RATE = 10;
    private static final long HIGHEST_RATE = 1_000_000;

    /** The number of rates that are measured side by side to narrow down the highest good one. */
    private static final int SIDE_BY_SIDE = 3;

    /** The ratio of the lowest bad rate to the highest good one at which the search ends. */
    private static final double PRECISION = 1.06;

    /** The factors between rates from the lowest one on, and from the answer with another seed on. */
    private static final double BIG_STEP = 4;

    private static final double SMALL_STEP = 1.25;

    /** The rates that must be good too, in percent of the highest good one. */
    private static final List<Integer> BELOW = List.of(70, 85, 95);

    private final LoadTest test;
    private final ParallelSteps steps;
    private final TreeMap<Long, LoadPoint> points = new TreeMap<>();

    CapacitySearch(LoadTest test, ParallelSteps steps) {
        this.test = test;
        this.steps = steps;
    }

    /** Searches from the lowest rate on. */
    CapacitySearch fromBelow() {
        return search(LOWEST_RATE, BIG_STEP);
    }

    /** Searches near the answer with another seed. */
    CapacitySearch near(long rate) {
        return search(Math.max(LOWEST_RATE, rate), SMALL_STEP);
    }

    private CapacitySearch search(long from, double factor) {
        boolean isGood = isGood(from);
        double step = isGood ? factor : 1 / factor;
        double rate = from * step;
        while (rate >= LOWEST_RATE && rate <= HIGHEST_RATE && isGood(Math.round(rate)) == isGood) {
            rate *= step;
        }
        long found;
        do {
            narrow();
            found = best();
            verify(found);
        } while (best() < found);
        return this;
    }

    /** Narrows down the highest good rate. */
    private void narrow() {
        while (best() > 0 && worse() > PRECISION * best() && worse() > best() + 1) {
            double between = Math.pow((double) worse() / best(), 1.0 / (SIDE_BY_SIDE + 1));
            List<Long> rates = new ArrayList<>();
            for (int i = 1; i <= SIDE_BY_SIDE; i++) {
                rates.add(Math.round(best() * Math.pow(between, i)));
            }
            measure(rates);
        }
    }

    /** Measures lower rates too: near its limit, a cluster may be overloaded by one rate and take a higher one. */
    private void verify(long rate) {
        measure(BELOW.stream()
                .map(percent -> rate * percent / 100)
                .filter(lower -> lower >= LOWEST_RATE)
                .toList());
    }

    private boolean isGood(long rate) {
        measure(List.of(rate));
        LoadPoint point = points.get(rate);
        return point != null && test.isGood(point);
    }

    /** Measures the rates that have not been measured yet. */
    void measure(List<Long> rates) {
        List<Long> missing = rates.stream()
                .distinct()
                .filter(rate -> !points.containsKey(rate))
                .toList();
        steps.map(missing.size(), i -> test.measure(missing.get(i))).forEach(point -> points.put(point.rate(), point));
    }

    LoadTest test() {
        return test;
    }

    /** The measured loads by their rates. */
    NavigableMap<Long, LoadPoint> points() {
        return points;
    }

    /** Returns the highest rate below the first bad one; 0 if there is none. */
    long best() {
        long best = 0;
        for (LoadPoint point : points.values()) {
            if (!test.isGood(point)) {
                return best;
            }
            best = point.rate();
        }
        return best;
    }

    /** Returns the lowest rate whose latency exceeds the limit; 0 if there is none. */
    long worse() {
        return points.values().stream()
                .filter(point -> !test.isGood(point))
                .mapToLong(LoadPoint::rate)
                .findFirst()
                .orElse(0);
    }
}
