package dev.orrery.reports.input;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The unit of the numbers in a file of measurements. */
public enum LatencyUnit {
    /** Nanoseconds. */
    NS(0, "ns|nsecs?|nanos|nanoseconds?"),
    /** Microseconds. */
    US(3, "[uµμ]s|[uµμ]secs?|micros|microseconds?"),
    /** Milliseconds. */
    MS(6, "ms|msecs?|millis|milliseconds?"),
    /** Seconds. */
    S(9, "s|secs?|seconds?");

    /** The maximum latency in a file, one day in nanoseconds. A larger number is a placeholder or has another unit. */
    public static final long MAX_NANOS = 86_400_000_000_000L;

    private final int zeros;
    private final String spellings;

    LatencyUnit(int zeros, String spellings) {
        this.zeros = zeros;
        this.spellings = spellings;
    }

    /** Returns the unit that a word such as {@code ms} or {@code microseconds} stands for, or null. */
    public static @Nullable LatencyUnit named(String word) {
        for (LatencyUnit unit : values()) {
            if (word.toLowerCase(Locale.ROOT).matches(unit.spellings)) {
                return unit;
            }
        }
        return null;
    }

    /** Converts a number in this unit to nanoseconds, rounded, and at most {@link Long#MAX_VALUE}. */
    public long nanos(BigDecimal number) {
        return number.movePointRight(zeros)
                .min(BigDecimal.valueOf(Long.MAX_VALUE))
                .setScale(0, RoundingMode.HALF_UP)
                .longValue();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
