package dev.orrery.reports.queueing;

import dev.orrery.sim.random.Mix;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/** All requests of one server during a period, from which their service times follow for any number of workers. */
public final class ServerLog {
    /** The widest bin of the service times' logarithms. */
    private static final double MAX_BIN = 0.2;

    /** The number of steps in which a bin slides over the values. */
    private static final int STEPS = 8;

    /** The narrowest bin in nanoseconds, because most logs have no more digits. */
    private static final double MILLISECOND = 1e6;

    /** The likelihood of a request that ends before a worker is free, which imprecise times can cause. */
    private static final double OVERTAKING = 0.04;

    /** The nanoseconds at which a request reached the server, and for which it stayed. */
    public record Visit(long start, long duration) {
        long end() {
            return start + Math.max(1, duration);
        }
    }

    private final List<Visit> visits;

    /** The starts and ends in the order of time: 2i for the start of visit i, and 2i + 1 for its end. */
    private final int[] events;

    /** Takes visits in any order. */
    public ServerLog(List<Visit> visits) {
        this.visits = List.copyOf(visits);
        events = IntStream.range(0, 2 * visits.size())
                .boxed()
                .sorted(Comparator.comparingLong(this::time))
                .mapToInt(event -> event)
                .toArray();
    }

    /**
     * Restores the digits that a log's timestamps lack. Lines are written in the order in which requests end.
     *
     * @param lines the requests of all servers, in the order of the log
     * @param resolution the nanoseconds between two possible timestamps
     */
    public static List<Visit> spread(List<Visit> lines, long resolution) {
        long[] random = new long[lines.size()];
        Arrays.setAll(random, i -> lines.get(i).end() + Math.floorMod(Mix.combine(resolution, i), resolution));
        long[] ordered = Arrays.stream(random).sorted().toArray();
        List<Visit> spread = new ArrayList<>();
        for (int i = 0; i < random.length; i++) {
            Visit line = lines.get(i);
            boolean isPossible = ordered[i] >= line.end() && ordered[i] < line.end() + resolution;
            spread.add(new Visit((isPossible ? ordered[i] : random[i]) - line.duration(), line.duration()));
        }
        return spread;
    }

    static ServerLog merged(List<ServerLog> logs) {
        return new ServerLog(logs.stream().flatMap(log -> log.visits.stream()).toList());
    }

    /**
     * Returns whether requests arrive clearly more slowly while more are in progress, as from users who wait for their responses.
     * Evenly spaced arrivals have the same pattern without waiting, so they never count.
     */
    public boolean arrivalsWait() {
        long[] starts = visits.stream().mapToLong(Visit::start).sorted().toArray();
        double span = (double) (starts[size() - 1] - starts[0]);
        double usual = visits.stream().mapToDouble(Visit::duration).sum() / span;
        // Index 1 is for the time with more requests in progress than usual.
        double[] nanos = new double[2];
        double[] arrivals = new double[2];
        int present = 1;
        for (int i = 1; i < events.length && time(events[i]) <= starts[size() - 1]; i++) {
            int side = present > usual ? 1 : 0;
            nanos[side] += (double) (time(events[i]) - time(events[i - 1]));
            arrivals[side] += 1 - events[i] % 2;
            present += events[i] % 2 == 0 ? 1 : -1;
        }
        double expected = size() * nanos[1] / span;
        double deviation = Math.sqrt(expected * nanos[0] / span);
        double gapVariance = IntStream.range(1, size())
                        .mapToDouble(i -> Math.pow((starts[i] - starts[i - 1]) * (size() / span) - 1, 2))
                        .sum()
                / size();
        return gapVariance > 0.5
                && arrivals[1] < expected - 4 * deviation
                && arrivals[1] * nanos[0] < 0.75 * arrivals[0] * nanos[1];
    }

    private long time(int event) {
        return event % 2 == 0
                ? visits.get(event / 2).start()
                : visits.get(event / 2).end();
    }

    int size() {
        return visits.size();
    }

    /** Returns the maximum number of simultaneous requests. */
    int peak() {
        return concurrencies().max().orElse(0);
    }

    /** Returns the number of requests in progress after each start. */
    IntStream concurrencies() {
        IntStream.Builder counts = IntStream.builder();
        int present = 0;
        for (int event : events) {
            present += event % 2 == 0 ? 1 : -1;
            if (event % 2 == 0) {
                counts.add(present);
            }
        }
        return counts.build();
    }

    /** Returns the nanoseconds that each visit would have taken on the idle server. */
    public double[] work(Workers workers) {
        return work(workers, new double[size()]);
    }

    /** Also fills in the fraction of a worker that each request had when it ended. */
    private double[] work(Workers workers, double[] finalRates) {
        double[] work = new double[size()];
        PriorityQueue<Long> busyUntil = new PriorityQueue<>();
        double progress = 0;
        int present = 0;
        for (int i = 0; i < events.length; i++) {
            int index = events[i] / 2;
            int change = events[i] % 2 == 0 ? 1 : -1;
            if (workers.isShared()) {
                finalRates[index] = Math.min(1, workers.count() / (double) present);
                progress += finalRates[index] * (time(events[i]) - time(events[Math.max(0, i - 1)]));
                work[index] -= change * progress;
            } else if (change > 0) {
                Visit visit = visits.get(index);
                long free = busyUntil.size() < workers.count() ? visit.start() : busyUntil.remove();
                work[index] = Math.max(0, visit.end() - Math.max(free, visit.start()));
                finalRates[index] = work[index] > 0 ? 1 : 0;
                busyUntil.add(Math.max(free, visit.end()));
            }
            present += change;
        }
        return work;
    }

    /**
     * Returns the log-likelihood of the ends, if service times are independent samples of any one distribution. The
     * right workers explain the most variation as waiting, and so leave the narrowest distribution.
     */
    double likelihood(Workers workers) {
        double[] rates = new double[size()];
        double[] logarithms = work(workers, rates);
        double sum = 0;
        for (int i = 0; i < size(); i++) {
            double work = rates[i] > 0 ? logarithms[i] : visits.get(i).duration();
            logarithms[i] = StrictMath.log(work / MILLISECOND + 1 / MAX_BIN);
            sum += StrictMath.log(rates[i] > 0 ? rates[i] : OVERTAKING) - logarithms[i];
        }
        return size() == 0 ? 0 : sum + concentration(logarithms);
    }

    /**
     * Returns the log-likelihood of values under their own smoothed histogram, apart from a constant. In a plain histogram, many equal
     * values, such as cache hits, would gain or lose by their position within a bin.
     */
    private static double concentration(double[] values) {
        Arrays.sort(values);
        double median = values[values.length / 2];
        double quartiles = values[3 * values.length / 4] - values[values.length / 4];
        double step = Math.max(StrictMath.exp(-median), Math.min(MAX_BIN, quartiles / 2)) / STEPS;
        Map<Long, Double> counts = new LinkedHashMap<>();
        for (double value : values) {
            counts.merge(Math.round((value - median) / step), 1.0, Double::sum);
        }
        double sum = 0;
        for (Map.Entry<Long, Double> count : counts.entrySet()) {
            double near = 0;
            for (int offset = 1 - STEPS; offset < STEPS; offset++) {
                near += (STEPS - Math.abs(offset)) * counts.getOrDefault(count.getKey() + offset, 0.0);
            }
            sum += count.getValue() * StrictMath.log(near / step);
        }
        return sum;
    }
}
