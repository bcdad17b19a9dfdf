package dev.orrery.reports.plot;

import dev.orrery.reports.plot.Axis.Scale;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.IntFunction;
import java.util.stream.DoubleStream;

/**
 * The range and the ticks of an axis. Pictures in pages and chart files use the same layouts.
 *
 * @param scale decides how numbers map to positions
 * @param low the position at which the axis begins
 * @param high the position at which it ends, more than {@code low}
 * @param ticks in ascending order
 */
public record AxisLayout(Scale scale, double low, double high, List<Tick> ticks) {
    private static final long SECOND = 1_000_000_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    /** Distances between ticks of more than 10 seconds, where powers of ten are not round. */
    private static final long[] LONG_STEPS = {
        30 * SECOND, MINUTE, 2 * MINUTE, 5 * MINUTE, 10 * MINUTE, 30 * MINUTE, HOUR, 2 * HOUR, 6 * HOUR, 24 * HOUR
    };

    /** A tick with its position. */
    public record Tick(double at, String label) {}

    /** Keeps a copy. */
    public AxisLayout {
        ticks = List.copyOf(ticks);
    }

    /** Returns the layout of a plot's axis that includes these numbers. */
    public static AxisLayout of(Axis axis, DoubleStream numbers, int maxTicks) {
        TimeFrame time = axis.time();
        if (time != null) {
            AxisLayout layout = time(time.start(), time.end(), maxTicks);
            IntFunction<List<Tick>> ticks = axis.ticks();
            return ticks == null
                    ? layout
                    : new AxisLayout(layout.scale, layout.low, layout.high, ticks.apply(maxTicks));
        }
        boolean logarithmic = axis.scale() == Scale.LOGARITHMIC || axis.scale() == Scale.DURATION;
        double[] shown = numbers.filter(number -> Double.isFinite(number) && (!logarithmic || number > 0))
                .toArray();
        double low = DoubleStream.of(shown).min().orElse(1);
        double high = DoubleStream.of(shown).max().orElse(1);
        double minStep = DoubleStream.of(shown).allMatch(number -> number == Math.rint(number)) ? 1 : 0;
        return switch (axis.scale()) {
            case LOGARITHMIC -> logarithmic(low, high, maxTicks);
            case DURATION -> durations(low, high, maxTicks);
            case PERCENTILE -> percentiles(high);
            case PERCENT -> linear(0, 1.02 * Math.max(100, high), minStep, maxTicks);
            case LINEAR -> linear(Math.min(0, low), high + (high - Math.min(0, low)) / 20, minStep, maxTicks);
            case CLOSE -> linear(low, high, minStep, maxTicks);
        };
    }

    /** Returns a linear layout. The distance between ticks is 1, 2 or 5 times a power of ten. */
    private static AxisLayout linear(double low, double high, double minStep, int maxTicks) {
        double span = high > low ? high - low : 1;
        double power = StrictMath.pow(10, StrictMath.floor(StrictMath.log10(span / maxTicks)));
        double round = DoubleStream.of(1, 2, 5, 10)
                .map(digit -> digit * power)
                .filter(each -> span / each <= maxTicks)
                .findFirst()
                .orElse(span);
        double step = Math.max(round, minStep);
        List<Tick> ticks = new ArrayList<>();
        for (long i = (long) StrictMath.ceil(low / step - 1e-9); i * step <= low + span + step * 1e-9; i++) {
            ticks.add(new Tick(i * step, Labels.tick(i * step)));
        }
        return new AxisLayout(Scale.LINEAR, low, low + span, ticks);
    }

    /** Returns a logarithmic layout with ticks at powers of ten, and between them if there are few. */
    private static AxisLayout logarithmic(double low, double high, int maxTicks) {
        boolean isNarrow = high < 2.5 * low;
        double from = StrictMath.log10(isNarrow ? round(low, false) : low);
        double to = StrictMath.log10(isNarrow ? round(high, true) : high);
        double margin = Math.max(0.02, (to - from) / 40);
        List<Tick> ticks = logarithmicTicks(from - margin, to + margin, maxTicks, Labels::tick);
        return new AxisLayout(Scale.LOGARITHMIC, from - margin, to + margin, ticks);
    }

    private static List<Tick> logarithmicTicks(double from, double to, int maxTicks, DoubleFunction<String> label) {
        double perDecade = maxTicks / (to - from);
        double[] digits =
                perDecade >= 3 ? new double[] {1, 2, 5} : perDecade >= 2.4 ? new double[] {1, 3} : new double[] {1};
        int every = (int) StrictMath.ceil(0.6 / perDecade);
        List<Tick> ticks = new ArrayList<>();
        for (int power = (int) StrictMath.floor(from); power <= StrictMath.ceil(to); power++) {
            for (double digit : digits) {
                double number = digit * StrictMath.pow(10, power);
                double at = StrictMath.log10(number);
                if (power % every == 0 && at >= from - 1e-9 && at <= to + 1e-9) {
                    ticks.add(new Tick(at, label.apply(number)));
                }
            }
        }
        return ticks;
    }

    /** Rounds to 1, 2 or 5 times a power of ten. */
    private static double round(double number, boolean up) {
        double power = StrictMath.pow(10, StrictMath.floor(StrictMath.log10(number)));
        DoubleStream candidates = DoubleStream.of(1, 2, 5, 10).map(digit -> digit * power);
        return up
                ? candidates.filter(each -> each > number).min().orElse(number)
                : candidates.filter(each -> each <= number).max().orElse(number);
    }

    /** Returns a logarithmic layout of milliseconds that starts and ends at round durations. */
    private static AxisLayout durations(double shortest, double longest, int maxTicks) {
        double from = StrictMath.log10(round(0.95 * shortest, false));
        double to = StrictMath.log10(round(1.05 * longest, true));
        List<Tick> ticks = logarithmicTicks(from, to, maxTicks, millis -> Format.duration(Math.round(millis * 1e6)));
        return new AxisLayout(Scale.DURATION, from, to, ticks);
    }

    /** Returns a layout of percentiles whose positions are the number of nines. */
    private static AxisLayout percentiles(double highest) {
        double high = 1.02 * Math.max(1, nines(Math.min(highest, 99.999_999)));
        List<Tick> ticks = new ArrayList<>(List.of(new Tick(nines(50), "p50"), new Tick(1, "p90")));
        String label = "p99";
        for (int power = 2; power <= high; power++) {
            ticks.add(new Tick(power, label));
            label += power == 2 ? ".9" : "9";
        }
        return new AxisLayout(Scale.PERCENTILE, 0, high, ticks);
    }

    private static double nines(double percentile) {
        return -StrictMath.log10(1 - percentile / 100);
    }

    /** Returns a layout of virtual time, given in nanoseconds. Its positions are seconds. */
    public static AxisLayout time(long start, long end, int maxTicks) {
        long step = timeStep(end - start, Math.max(1, maxTicks));
        List<Tick> ticks = new ArrayList<>();
        for (long at = (start + step - 1) / step * step; at <= end; at += step) {
            ticks.add(new Tick(at / 1e9, timeLabel(at, step)));
        }
        return new AxisLayout(Scale.LINEAR, start / 1e9, Math.max(start + 1, end) / 1e9, ticks);
    }

    private static long timeStep(long span, int maxTicks) {
        for (long power = 1; power <= 10 * SECOND; power *= 10) {
            for (long digit : power == 10 * SECOND ? new long[] {1} : new long[] {1, 2, 5}) {
                if (span <= maxTicks * digit * power) {
                    return digit * power;
                }
            }
        }
        for (long step : LONG_STEPS) {
            if (span <= maxTicks * step) {
                return step;
            }
        }
        return span / maxTicks;
    }

    private static String timeLabel(long at, long step) {
        if (at == 0) {
            return "0";
        }
        // An axis in seconds continues with 60s instead of 1m.
        return at >= SECOND && step < MINUTE
                ? BigDecimal.valueOf(at, 9).stripTrailingZeros().toPlainString() + "s"
                : Durations.format(at);
    }

    /** Returns the position of a number; {@link Double#NaN} if it has none. */
    public double at(double number) {
        return switch (scale) {
            case LINEAR, CLOSE, PERCENT -> number;
            case LOGARITHMIC -> number > 0 ? StrictMath.log10(number) : Double.NaN;
            case DURATION -> number <= 0 ? low : StrictMath.log10(number);
            case PERCENTILE -> nines(number);
        };
    }

    /** Returns the number at a position. */
    public double number(double position) {
        return switch (scale) {
            case LINEAR, CLOSE, PERCENT -> position;
            case LOGARITHMIC, DURATION -> StrictMath.pow(10, position);
            case PERCENTILE -> 100 * (1 - StrictMath.pow(10, -position));
        };
    }

    /** Returns how far along the axis a number is, from 0 to 1; {@link Double#NaN} if it has no position. */
    public double fraction(double number) {
        return Double.isFinite(number) ? Math.max(0, Math.min(1, (at(number) - low) / (high - low))) : Double.NaN;
    }

    /** Returns this layout with more room at its upper end, given as a fraction of its length. */
    AxisLayout withHeadroom(double fraction) {
        return new AxisLayout(scale, low, high + fraction * (high - low), ticks);
    }
}
