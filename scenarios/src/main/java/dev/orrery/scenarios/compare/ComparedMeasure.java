package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.Measure.Unit;
import dev.orrery.sim.time.Durations;
import java.util.Comparator;
import java.util.Locale;

/**
 * A measure of a run: that of the catalogue, one for some of the operations, or one of the events that the system reports.
 *
 * @param name the name, such as {@code op-latency.p99}
 */
public record ComparedMeasure(Kind kind, String name) implements Comparable<ComparedMeasure> {
    /** The least factor that is written as such; smaller differences are easier to read in percent. */
    private static final int MIN_FACTOR = 10;

    private static final Comparator<ComparedMeasure> ORDER =
            Comparator.comparing(ComparedMeasure::kind).thenComparing(ComparedMeasure::name);

    /** The kinds of measures, in the order of tables. */
    public enum Kind {
        FAILED_RUNS(Measure.FAILED_RUNS),
        /** Runs in which a certain check failed. */
        CHECK(Measure.FAILED_RUNS),
        /** Runs that missed a certain threshold. */
        THRESHOLD(Measure.FAILED_RUNS),
        /** A latency of all operations together, also of those that waited in vain. */
        LATENCY(Measure.PERCENTILE),
        THROUGHPUT(Measure.THROUGHPUT),
        FAILED(Measure.FAILED),
        UNKNOWN(Measure.UNKNOWN),
        UNAVAILABLE(Measure.UNAVAILABLE),
        /** A time of a leader election: the takeover, or the time with two leaders. */
        LOCK_TIME(Measure.TAKEOVER),
        /** A count for a workload on a lock: needless losses, duplicate runs or missed periods. */
        LOCK_COUNT(Measure.NEEDLESS_LOSSES),
        MESSAGES(Measure.MESSAGES),
        /** The load of the most loaded server on a ring, relative to its fair share. */
        BALANCE(Measure.KEY_BALANCE),
        MOVED_KEYS(Measure.MOVED_KEYS),
        /** The hit rate of a load balancer's caches, a percentage of which more is better. */
        HIT_RATE(Measure.ANSWERED),
        /** A latency of the operations of one name. */
        OPERATION_LATENCY(Measure.PERCENTILE),
        /** A latency of the operations of the clients in one zone. */
        ZONE_LATENCY(Measure.PERCENTILE),
        /** The longest outage for the clients in one zone. */
        ZONE_UNAVAILABLE(Measure.UNAVAILABLE),
        EVENT(Measure.EVENT);

        private final Measure measure;

        Kind(Measure measure) {
            this.measure = measure;
        }

        Measure measure() {
            return measure;
        }

        /** Returns whether the measure counts runs, which it does for runs that ended early too. */
        boolean isShareOfRuns() {
            return measure == Measure.FAILED_RUNS;
        }

        /** Returns whether a measure that a run does not have is 0 there; otherwise there was nothing to measure. */
        boolean isZeroIfAbsent() {
            return isShareOfRuns() || this == EVENT;
        }

        /** Returns whether tables show the measure even if there is no difference. */
        public boolean isMain() {
            return switch (this) {
                case OPERATION_LATENCY, ZONE_LATENCY, ZONE_UNAVAILABLE, EVENT -> false;
                default -> true;
            };
        }
    }

    /** Returns a measure with its name in the catalogue. */
    static ComparedMeasure of(Kind kind) {
        return new ComparedMeasure(kind, kind.measure.word());
    }

    /** Returns whether a difference is an improvement; events are neither better nor worse. */
    boolean isBetter(double difference) {
        return kind.measure.judge(difference) > 0;
    }

    /** Returns whether a difference is a deterioration. */
    boolean isWorse(double difference) {
        return kind.measure.judge(difference) < 0;
    }

    /** Returns a value as a text, such as {@code 5.8ms}. */
    public String format(double value) {
        if (kind.measure.unit() == Unit.RATIO) {
            return String.format(Locale.ROOT, "%.2f", value) + Unit.RATIO.suffix();
        }
        return kind.measure.unit() == Unit.NANOSECONDS
                ? Durations.brief(Math.round(value))
                : decimal(value) + kind.measure.unit().suffix();
    }

    /** Returns whether differences are usually given in percent of the baseline. */
    boolean isRelative() {
        return switch (kind.measure) {
            case PERCENTILE, THROUGHPUT, MESSAGES, KEY_BALANCE -> true;
            default -> false;
        };
    }

    /** Returns a difference with its sign, in the unit of the measure; that of percentages is in percentage points, pp. */
    String formatDifference(double difference) {
        double size = Math.abs(difference);
        return signed(difference, kind.measure.unit() == Unit.PERCENT ? decimal(size) + "pp" : format(size));
    }

    /** Returns a difference in percent of the baseline, such as {@code -12.1%}; a large one as a factor, such as {@code 46x}. */
    static String formatShare(double share) {
        return share >= MIN_FACTOR - 1
                ? Math.round(share + 1) + "x"
                : signed(share, decimal(Math.abs(100 * share)) + "%");
    }

    private static String signed(double value, String size) {
        boolean isZero = !size.matches(".*[1-9].*");
        return isZero ? size : (value < 0 ? "-" : "+") + size;
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, value != 0 && Math.abs(value) < 1 ? "%.2f" : "%.1f", value);
    }

    @Override
    public int compareTo(ComparedMeasure other) {
        return ORDER.compare(this, other);
    }
}
