package dev.orrery.reports.plot;

import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * An axis of a plot.
 *
 * @param caption the text next to it, with a unit unless each tick has one: {@code time without leader (ms)}
 * @param scale the spacing of its numbers
 * @param time the period of a time axis, whose numbers are seconds; null for any other axis
 * @param ticks creates at most a given number of ticks for a time axis; null for ticks that count from 0
 */
public record Axis(
        String caption,
        Scale scale,
        @Nullable TimeFrame time,
        @Nullable IntFunction<List<AxisLayout.Tick>> ticks) {
    /** Creates an axis with the default ticks. */
    public Axis(String label, Scale scale, @Nullable TimeFrame time) {
        this(label, scale, time, null);
    }

    /** Creates an axis whose range follows from its numbers. */
    public Axis(String label, Scale scale) {
        this(label, scale, null);
    }

    /** The spacing and range of an axis. */
    public enum Scale {
        /** Linear, from 0 or the least negative number. */
        LINEAR,
        /** Linear, from the least to the greatest number. */
        CLOSE,
        /** Logarithmic; numbers of 0 and less are not drawn. */
        LOGARITHMIC,
        /** Linear, from 0 to 100. */
        PERCENT,
        /** Logarithmic, for milliseconds. Each tick has its own unit, and a duration of 0 is at the lower end. */
        DURATION,
        /** Percentiles from 0 to below 100, spaced so that p90, p99 and p99.9 are equally far apart. */
        PERCENTILE
    }

    /** Creates a linear axis that begins at 0. */
    public static Axis linear(String label) {
        return new Axis(label, Scale.LINEAR);
    }

    /** Creates a linear axis that begins at the least number, for data whose distance from 0 has no meaning. */
    public static Axis close(String label) {
        return new Axis(label, Scale.CLOSE);
    }

    /** Creates a logarithmic axis. */
    public static Axis logarithmic(String label) {
        return new Axis(label, Scale.LOGARITHMIC);
    }

    /** Creates an axis from 0 to 100 %. */
    public static Axis percent(String label) {
        return new Axis(label, Scale.PERCENT);
    }

    /** Creates a time axis. Charts with this axis also show the faults and violations of the period. */
    public static Axis time(String quantity, TimeFrame time) {
        return new Axis(quantity, Scale.LINEAR, time);
    }

    /** Creates a logarithmic axis for durations in milliseconds. */
    public static Axis duration(String quantity) {
        return new Axis(quantity, Scale.DURATION);
    }

    /** Returns the quantity with the unit of the numbers, as the heading of a column. */
    public String label() {
        return caption + (scale == Scale.DURATION ? " (ms)" : time != null && ticks == null ? " (s)" : "");
    }
}
