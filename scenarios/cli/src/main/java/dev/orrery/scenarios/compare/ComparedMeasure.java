package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.MetricKind.Unit;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.time.Durations;
import java.util.Comparator;
import java.util.Locale;

/**
 * A row of a comparison: a metric of the catalogue, or the percentage of runs with a failure.
 *
 * @param measure the entry of the catalogue that has its unit and direction
 * @param name the name, such as {@code op-latency.p99}
 */
public record ComparedMeasure(Kind kind, MetricKind measure, String name) implements Comparable<ComparedMeasure> {
    static final ComparedMeasure ANSWERED = of(MetricKind.ANSWERED);

    /** The least factor that is written as such; smaller differences are easier to read in percent. */
    private static final int MIN_FACTOR = 10;

    private static final Comparator<ComparedMeasure> ORDER = Comparator.comparing(ComparedMeasure::kind)
            .thenComparing(ComparedMeasure::measure)
            .thenComparing(ComparedMeasure::name);

    /** The kinds of measures, in the order of tables. */
    public enum Kind {
        FAILED_RUNS,
        /** Runs in which a certain check failed. */
        CHECK,
        /** Runs that missed a certain threshold. */
        THRESHOLD,
        /** A metric of the whole run. For a lock, the latency is the wait for it. */
        WHOLE_RUN,
        /** Any other latency. */
        OPERATION_LATENCY,
        /** The percentage of answered requests in a leader election, which omits the time without a leader. */
        LEADER_REQUESTS,
        /** A metric of the clients in one zone. */
        ZONE,
        EVENT,

        /** A metric that a user's system records. */
        OWN,

        /** Any other metric, which is measured because a threshold limits it. */
        ONLY_LIMITED;

        /** Returns whether the measure counts runs, which it does for runs that ended early too. */
        boolean isShareOfRuns() {
            return compareTo(WHOLE_RUN) < 0;
        }

        /** Returns whether this is more than a detail of another metric. */
        boolean isMain() {
            return this != OPERATION_LATENCY && this != ZONE;
        }
    }

    /** Returns a metric of the whole run. For a percentile, this is the p99. */
    static ComparedMeasure of(MetricKind measure) {
        return new ComparedMeasure(Kind.WHOLE_RUN, measure, measure.example());
    }

    /**
     * Returns 1 for an improvement, -1 for a regression, and otherwise 0. Of the outcomes, only {@code answered} is judged, because a request
     * that fails instead of timing out is no better served.
     */
    int judge(double difference) {
        return measure.isShare() && measure != MetricKind.ANSWERED ? 0 : measure.judge(difference);
    }

    /** Returns whether this is the p99 latency of the whole run, for the operation that matters most. */
    boolean isMainP99() {
        return kind == Kind.WHOLE_RUN && measure == MetricKind.PERCENTILE && name.endsWith(".p99");
    }

    /** Returns whether the table of variants shows this metric. */
    boolean isColumn() {
        return Rank.of(this) == Rank.SERVICE
                || kind == Kind.LEADER_REQUESTS
                || (kind == Kind.WHOLE_RUN
                        && (measure == MetricKind.UNAVAILABLE
                                || measure == MetricKind.HIT_RATE
                                || name.matches(".*\\.p(50|99)")));
    }

    /** Returns a short name, such as {@code p99} or {@code acquire p99}. */
    String label() {
        return name.replace("-latency.p", " p").replaceFirst("^op ", "");
    }

    /** Returns whether a value is an outage or a replica's lag that is just latency. */
    boolean isJustLatency(double value) {
        return (measure == MetricKind.UNAVAILABLE || measure == MetricKind.REPLICA_LAG) && value < Outages.MIN_NANOS;
    }

    /** Formats a value for the table of variants. */
    String cell(Measured value) {
        return isJustLatency(value.value().doubleValue()) && !value.atLeast() ? "none" : format(value);
    }

    /** Formats a value like {@link #cell}, but keeps a number that the cell omits, as in {@code none (47.9ms)}. */
    String detail(Measured value) {
        return cell(value).equals(format(value)) || value.value().signum() == 0
                ? cell(value)
                : cell(value) + " (" + format(value) + ")";
    }

    /** Formats a value, such as {@code 5.8ms} or {@code >=1s}. Rounding never turns a percentage into 0% or 100%. */
    String format(Measured value) {

        return value.marked(
                measure.unit() == Unit.PERCENT
                        ? Unit.PERCENT.rounded(value.value())
                        : format(value.value().doubleValue()));
    }

    private String format(double value) {
        if (measure.unit() == Unit.RATIO) {
            return String.format(Locale.ROOT, "%.2f", value) + Unit.RATIO.suffix();
        }
        return measure.unit() == Unit.NANOSECONDS
                ? Durations.brief(Math.round(value))
                : decimal(value) + measure.unit().suffix();
    }

    /** Returns whether differences are usually given in percent of the baseline. */
    boolean isRelative() {
        return measure.isLatency()
                || measure.source() == MetricKind.Source.TRAFFIC
                || measure.unit() == Unit.PER_SECOND
                || measure.unit() == Unit.RATIO;
    }

    /** Returns a difference with its sign, in the unit of the measure; that of percentages is in percentage points, pp. */
    String formatDifference(double difference) {
        double size = Math.abs(difference);
        return signed(difference, measure.unit() == Unit.PERCENT ? decimal(size) + "pp" : format(size));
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
