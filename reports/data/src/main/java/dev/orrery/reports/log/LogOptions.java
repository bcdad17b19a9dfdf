package dev.orrery.reports.log;

import dev.orrery.reports.input.LatencyUnit;
import org.jspecify.annotations.Nullable;

/**
 * The user's description of a log. A component that is null is detected.
 *
 * @param format a dialect's name, an nginx or Apache format string, the text of a configuration with such strings, or a
 *     list of fields such as {@code end=ts,duration=took:ms}
 * @param timeUnit the unit of times and durations for which the log states no unit
 * @param isShared whether the options are for several files, so that another file may be the one that needs the unit
 * @param from the start of the {@link LogPeriod}, or null for the start of the log
 * @param until its exclusive end, or null for the end of the log
 */
public record LogOptions(
        @Nullable String format,
        @Nullable LatencyUnit timeUnit,
        boolean isShared,
        @Nullable String from,
        @Nullable String until) {
    /** The options that detect everything. */
    public static final LogOptions DETECT = new LogOptions(null, null, false, null, null);

    /** Returns these options with another format. */
    public LogOptions withFormat(@Nullable String other) {
        return new LogOptions(other, timeUnit, isShared, from, until);
    }

    /** Returns whether the user has selected a part of the log. */
    public boolean hasPeriod() {
        return from != null || until != null;
    }
}
