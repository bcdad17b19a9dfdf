package dev.orrery.sim.metrics;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.PackedHistogram;
import org.apiguardian.api.API;

/**
 * The metrics of one run.
 *
 * <p>A metric has a name and a label, such as {@code messages} and {@code AppendEntries}. The label is empty if the metric applies to the
 * whole run. Keep a reference to a metric that you update often, because each lookup requires a search.
 */
@API(status = STABLE, since = "0.1.0")
public final class Metrics {
    /** Latencies from 1 ns to 1 h with three significant digits; longer ones count as an hour. */
    private static final long HIGHEST_NANOS = 3_600_000_000_000L;

    private final SortedMap<Key, Counter> counters = new TreeMap<>();
    private final SortedMap<Key, Gauge> gauges = new TreeMap<>();
    private final SortedMap<Key, Histogram> histograms = new TreeMap<>();
    private final LongSupplier clock;

    /** Creates metrics outside a simulation. */
    public Metrics() {
        this(() -> 0);
    }

    /** Creates the metrics of a simulation, given its virtual time in nanoseconds. */
    @API(status = API.Status.INTERNAL)
    public Metrics(LongSupplier clock) {
        this.clock = clock;
    }

    /** Returns the counter with the given name and label. A new counter starts at 0. */
    public Counter counter(String name, String label) {
        return counters.computeIfAbsent(new Key(name, label), key -> new Counter());
    }

    /** Returns the gauge with the given name and label. A new gauge starts at 0. */
    public Gauge gauge(String name, String label) {
        return gauges.computeIfAbsent(new Key(name, label), key -> new Gauge(clock));
    }

    /**
     * Returns the histogram with the given name and label. Use {@link #record} to add durations in nanoseconds. A histogram uses memory
     * only for the recorded range, which takes a few kilobytes.
     */
    public Histogram histogram(String name, String label) {
        return histograms.computeIfAbsent(new Key(name, label), key -> new PackedHistogram(HIGHEST_NANOS, 3));
    }

    /**
     * Records a duration.
     *
     * @param nanos the duration in nanoseconds, at least 0; durations longer than one hour are recorded as one hour
     */
    public static void record(Histogram histogram, long nanos) {
        histogram.recordValue(Math.min(nanos, HIGHEST_NANOS));
    }

    /** Returns the current values, which later changes do not affect. */
    @API(status = API.Status.INTERNAL)
    public Metrics snapshot() {
        Metrics copy = new Metrics();
        counters.forEach((key, counter) -> copy.counter(key.name, key.label).add(counter.value()));
        gauges.forEach((key, gauge) -> copy.gauge(key.name, key.label).copyFrom(gauge));
        histograms.forEach((key, histogram) -> copy.histograms.put(key, histogram.copy()));
        return copy;
    }

    /** Returns all counters, ordered by name and label. */
    public SortedMap<Key, Counter> counters() {
        return counters;
    }

    /** Returns all gauges, ordered by name and label. */
    public SortedMap<Key, Gauge> gauges() {
        return gauges;
    }

    /** Returns all histograms, ordered by name and label. */
    public SortedMap<Key, Histogram> histograms() {
        return histograms;
    }

    /**
     * The key of a metric.
     *
     * @param name the name of the metric
     * @param label the node, message type or other subject; empty for the whole run
     */
    @API(status = STABLE, since = "0.1.0")
    public record Key(String name, String label) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int byName = name.compareTo(other.name);
            return byName != 0 ? byName : label.compareTo(other.label);
        }
    }
}
