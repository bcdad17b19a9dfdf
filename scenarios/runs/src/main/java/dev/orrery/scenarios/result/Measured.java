package dev.orrery.scenarios.result;

import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;

/**
 * A measured value. A duration is in nanoseconds.
 *
 * @param atLeast whether it is only a lower bound, because clients stopped waiting or the measurement ended while the value grew
 */
public record Measured(BigDecimal value, boolean atLeast) {
    /** Creates a duration or a count. */
    public Measured(long value, boolean atLeast) {
        this(BigDecimal.valueOf(value), atLeast);
    }

    /** Returns the mean, which is a lower bound if any value is; empty if there are no values. */
    public static Optional<Measured> mean(List<Measured> values) {
        return values.stream()
                .map(Measured::value)
                .reduce(BigDecimal::add)
                .map(sum -> sum.divide(BigDecimal.valueOf(values.size()), MathContext.DECIMAL64))
                .map(mean -> new Measured(mean, values.stream().anyMatch(Measured::atLeast)));
    }

    /** Returns whether this is certainly less than another value. A lower bound never is. */
    public boolean isBelow(Measured other) {
        return !atLeast && value.compareTo(other.value) < 0;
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
