package dev.orrery.reports.plot;

import dev.orrery.reports.plot.Axis.Scale;
import dev.orrery.reports.text.Format;
import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * The range and the ticks of an axis. Pictures in pages and chart files use the same layouts.
 *
 * @param logarithmic whether positions are decimal logarithms of numbers
 * @param low the position at which the axis begins
 * @param high the position at which it ends, more than {@code low}
 * @param ticks in ascending order
 */
public record AxisLayout(boolean logarithmic, double low, double high, List<Tick> ticks) {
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
        boolean logarithmic = axis.scale() == Scale.LOGARITHMIC;
        double[] shown = numbers.filter(number -> Double.isFinite(number) && (!logarithmic || number > 0))
                .toArray();
        double low = DoubleStream.of(shown).min().orElse(1);
        double high = DoubleStream.of(shown).max().orElse(1);
        double minStep = DoubleStream.of(shown).allMatch(number -> number == Math.rint(number)) ? 1 : 0;
        return switch (axis.scale()) {
            case LOGARITHMIC -> logarithmic(low, high);
            case PERCENT -> linear(0, 102, minStep, maxTicks);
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
            ticks.add(new Tick(i * step, label(i * step)));
        }
        return new AxisLayout(false, low, low + span, ticks);
    }

    /** Returns a logarithmic layout with ticks at powers of ten, and between them if there are few. */
    private static AxisLayout logarithmic(double low, double high) {
        boolean isNarrow = high < 2.5 * low;
        double from = StrictMath.log10(isNarrow ? round(low, false) : low);
        double to = StrictMath.log10(isNarrow ? round(high, true) : high);
        double margin = Math.max(0.02, (to - from) / 40);
        double[] digits =
                to - from > 4 ? new double[] {1} : to - from > 2 ? new double[] {1, 3} : new double[] {1, 2, 5};
        List<Tick> ticks = new ArrayList<>();
        for (int power = (int) StrictMath.floor(from); power <= StrictMath.ceil(to); power++) {
            for (double digit : digits) {
                double number = digit * StrictMath.pow(10, power);
                double at = StrictMath.log10(number);
                if (at >= from - margin && at <= to + margin) {
                    ticks.add(new Tick(at, label(number)));
                }
            }
        }
        return new AxisLayout(true, from - margin, to + margin, ticks);
    }

    /** Rounds to 1, 2 or 5 times a power of ten. */
    private static double round(double number, boolean up) {
        double power = StrictMath.pow(10, StrictMath.floor(StrictMath.log10(number)));
        DoubleStream candidates = DoubleStream.of(1, 2, 5, 10).map(digit -> digit * power);
        return up
                ? candidates.filter(each -> each > number).min().orElse(number)
                : candidates.filter(each -> each <= number).max().orElse(number);
    }

    private static String label(double number) {
        return new DecimalFormat("#,##0.######", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(number);
    }

    /** Returns a logarithmic layout of durations in nanoseconds, which spans at least one power of ten. */
    public static AxisLayout durations(long shortest, long longest) {
        int low = (int) StrictMath.floor(StrictMath.log10((double) Math.max(1, shortest)));
        int high = Math.max(low + 1, (int) StrictMath.ceil(StrictMath.log10((double) Math.max(1, longest))));
        List<Tick> ticks = new ArrayList<>();
        for (int power = low; power <= high; power++) {
            ticks.add(new Tick(power, Format.duration((long) StrictMath.pow(10, power))));
        }
        return new AxisLayout(true, low, high, ticks);
    }

    /**
     * Returns a layout of percentiles that is even in the number of nines. Its numbers are 1/(1-quantile).
     *
     * @param count the number of values whose percentiles are shown
     */
    public static AxisLayout percentiles(int count) {
        double high = Math.max(1, StrictMath.log10(count));
        List<Tick> ticks =
                new ArrayList<>(List.of(new Tick(0, "0"), new Tick(StrictMath.log10(2), "50 %"), new Tick(1, "90 %")));
        String nines = "99";
        for (int power = 2; power <= high; power++) {
            ticks.add(new Tick(power, nines + " %"));
            nines += power == 2 ? ".9" : "9";
        }
        return new AxisLayout(true, 0, high, ticks);
    }

    /** Returns a layout of virtual time, given in nanoseconds. Its positions are seconds. */
    public static AxisLayout time(long start, long end, int maxTicks) {
        long step = timeStep(end - start, Math.max(1, maxTicks));
        List<Tick> ticks = new ArrayList<>();
        for (long at = (start + step - 1) / step * step; at <= end; at += step) {
            ticks.add(new Tick(at / 1e9, timeLabel(at, step)));
        }
        return new AxisLayout(false, start / 1e9, Math.max(start + 1, end) / 1e9, ticks);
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
        if (step >= HOUR) {
            return at / HOUR + " h";
        }
        if (step >= MINUTE) {
            return at / MINUTE + " min";
        }
        if (at >= SECOND) {
            return decimal(at, 9) + " s";
        }
        if (at >= 1_000_000) {
            return decimal(at, 6) + " ms";
        }
        return at >= 1_000 ? decimal(at, 3) + " µs" : at + " ns";
    }

    private static String decimal(long nanos, int decimals) {
        return BigDecimal.valueOf(nanos, decimals).stripTrailingZeros().toPlainString();
    }

    /** Returns the position of a number; {@link Double#NaN} if it has none. */
    public double at(double number) {
        return !logarithmic ? number : number > 0 ? StrictMath.log10(number) : Double.NaN;
    }
}
