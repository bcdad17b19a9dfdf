package dev.orrery.scenarios.result;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;

/**
 * A measured value, with the range in which the true value must lie. A duration is in nanoseconds.
 *
 * @param atLeast whether it is shown as a lower bound, because clients stopped waiting or the measurement ended while the value grew
 * @param reason why the range is not a point, as a clause that can follow "because"; empty if it is a point
 */
public record Measured(BigDecimal value, BigDecimal lowest, BigDecimal highest, boolean atLeast, String reason) {
    /** The end of a range without an upper bound. */
    public static final BigDecimal UNBOUNDED = BigDecimal.valueOf(Long.MAX_VALUE);

    /** Creates an exact value, or a lower bound. */
    public Measured(BigDecimal value, boolean atLeast) {
        this(value, value, atLeast ? UNBOUNDED : value, atLeast, atLeast ? "its end was not seen" : "");
    }

    /** Creates a duration or a count. */
    public Measured(long value, boolean atLeast) {
        this(BigDecimal.valueOf(value), atLeast);
    }

    /** Returns a value whose range is a point. */
    public static Measured exactly(BigDecimal value) {
        return new Measured(value, false);
    }

    /** Returns the mean, which is a lower bound if any value is; empty if there are no values. */
    public static Optional<Measured> mean(List<Measured> values) {
        return values.stream()
                .map(Measured::value)
                .reduce(BigDecimal::add)
                .map(sum -> sum.divide(BigDecimal.valueOf(values.size()), MathContext.DECIMAL64))
                .map(mean -> new Measured(mean, values.stream().anyMatch(Measured::atLeast)));
    }

    /** Compares the range with a limit: a pass if all of it meets the limit, a failure if none of it does, and otherwise inconclusive. */
    public Verdict against(Threshold limit) {
        boolean holds = limit.holds(limit.convert(lowest));
        if (holds != limit.holds(limit.convert(highest))) {
            return Verdict.INCONCLUSIVE;
        }
        return holds ? Verdict.PASS : Verdict.FAIL;
    }

    /** Widens the range to another possible value. */
    public Measured including(BigDecimal other, String why) {
        if (other.compareTo(lowest) >= 0 && other.compareTo(highest) <= 0) {
            return this;
        }
        String reasons = reason.contains(why) ? reason : reason.isEmpty() ? why : reason + "; " + why;
        return new Measured(value, lowest.min(other), highest.max(other), atLeast, reasons);
    }

    /** Widens the range by a distance in both directions, as for a value that was rounded. It stays at or above 0. */
    public Measured within(BigDecimal distance, String why) {
        return including(lowest.subtract(distance).max(BigDecimal.ZERO), why)
                .including(highest.add(distance).min(UNBOUNDED), why);
    }

    /** Makes this value a lower bound, if another possible value is higher. */
    public Measured orUpTo(BigDecimal other, String why) {
        if (other.compareTo(value) <= 0) {
            return this;
        }
        Measured wider = including(other, why);
        return new Measured(value, wider.lowest, wider.highest, /* atLeast= */ true, wider.reason);
    }

    /** Widens the range to another value of a metric, if that value is worse. A missed limit stays missed. */
    public Measured orAsBadAs(MetricKind metric, BigDecimal other, String why) {
        return other.compareTo(value) == metric.worst().compareTo(value) ? including(other, why) : this;
    }

    /** Widens the range to the worse end of another range. It becomes a lower bound if that end belongs to a lower bound. */
    public Measured orAsBadAs(MetricKind metric, Measured other) {
        BigDecimal end = other.worstCase(metric);
        return other.atLeast && end.compareTo(highest) > 0
                ? orUpTo(end, other.reason)
                : orAsBadAs(metric, end, other.reason);
    }

    /** Widens the range to the worst value of a metric. */
    public Measured orWorse(MetricKind metric, String why) {
        return including(metric.worst(), why);
    }

    /** Returns the end of the range that is worse for a metric. */
    public BigDecimal worstCase(MetricKind metric) {
        return metric.worst().signum() == 0 ? lowest : highest;
    }

    /** Returns whether this is certainly less than another value. A lower bound is only if its whole range is. */
    public boolean isBelow(Measured other) {
        return (atLeast ? highest : value).compareTo(other.value) < 0;
    }

    /** Returns a duration in whole nanoseconds. */
    public long nanos() {
        return value.longValue();
    }

    /** Returns a rounded duration, such as {@code 507ms} or {@code >=1s}. */
    public String text() {
        return marked(Durations.brief(nanos()));
    }

    /** Returns the formatted value, with {@code >=} before a lower bound. */
    public String marked(String formatted) {
        return (atLeast ? ">=" : "") + formatted;
    }
}
