package dev.orrery.reports.balance;

import dev.orrery.reports.balance.WarmCaches.Lookup;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The service times of logged requests in nanoseconds, by the part that the cache played in them. */
final class LookupTimes {
    /** With fewer certain misses, the possible misses count too. */
    private static final int MIN_MISSES = 100;

    private final List<Double> all = new ArrayList<>();
    private final Map<Lookup, List<Double>> byLookup = new EnumMap<>(Lookup.class);

    void add(Lookup lookup, double nanos) {
        all.add(nanos);
        of(lookup).add(nanos);
    }

    private List<Double> of(Lookup lookup) {
        return byLookup.computeIfAbsent(lookup, first -> new ArrayList<>());
    }

    /** Returns the nanoseconds by which each kind of request takes longer than the mean of all requests. */
    Map<Lookup, Double> excesses() {
        Map<Lookup, Double> excesses = new EnumMap<>(Lookup.class);
        byLookup.forEach((lookup, times) -> excesses.put(lookup, mean(times) - mean(all)));
        return excesses;
    }

    private static double mean(List<Double> times) {
        return times.stream().mapToDouble(time -> time).average().orElse(0);
    }

    /** Returns the time of a random request of a kind, or of any request if the log has none of that kind. */
    double sample(Lookup lookup, RandomStream random) {
        List<Double> times = of(lookup);
        if (lookup == Lookup.MISS && times.size() < MIN_MISSES) {
            int cold = of(Lookup.COLD).size();
            times = cold > 0 && random.below((long) cold + times.size()) < cold ? of(Lookup.COLD) : times;
        }
        return random.pick(times.isEmpty() ? all : times);
    }
}
