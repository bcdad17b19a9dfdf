package dev.orrery.reports.text;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/** Formats numbers and times for people, the same way on every machine. */
public final class Format {
    private Format() {}

    /** Formats a count with commas: {@code 1,234,567}. */
    public static String count(long count) {
        return Counted.grouped(count);
    }

    /** Formats a count of things: {@code 1 node}, {@code 5 nodes}. */
    public static String count(long count, String thing) {
        return Counted.of(count, thing);
    }

    /**
     * Formats a duration, rounded to three digits.
     *
     * @param nanos at least 0
     */
    public static String duration(long nanos) {
        return Durations.brief(nanos);
    }

    /**
     * Formats a virtual time in seconds with three decimals.
     *
     * @param nanos at least 0
     */
    public static String time(long nanos) {
        return BigDecimal.valueOf(nanos, 9).setScale(3, RoundingMode.HALF_UP).toPlainString() + "s";
    }

    /** Formats a number with at most three decimals. */
    public static String number(double value) {
        if (!Double.isFinite(value)) {
            return "–";
        }
        BigDecimal rounded = BigDecimal.valueOf(value).setScale(3, RoundingMode.HALF_UP);
        return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
    }

    /** Returns a duration of this machine's clock in seconds, such as {@code 0.42s}. */
    public static String wallTime(long nanos) {
        return String.format(Locale.ROOT, "%.2fs", nanos / 1e9);
    }

    /** Returns how many times faster than real time a run was, such as {@code 143x}; below ten with one decimal. */
    public static String speed(long virtualNanos, long wallNanos) {
        double speed = (double) virtualNanos / Math.max(1, wallNanos);
        return speed < 10 ? String.format(Locale.ROOT, "%.1fx", speed) : String.format(Locale.ROOT, "%,.0fx", speed);
    }

    /** Formats a ratio, such as {@code 1.25x}. */
    public static String times(double ratio) {
        return String.format(Locale.ROOT, "%.2fx", ratio);
    }

    /** Formats a size with decimal units, such as {@code 12.3 MB}. */
    public static String bytes(long bytes) {
        int unit = Math.min(5, (Long.toString(bytes).length() - 1) / 3);
        return unit == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, "%.1f %cB", bytes / Math.pow(1000, unit), " kMGTP".charAt(unit));
    }

    /** Formats a number with a fixed number of decimals. */
    public static String decimals(double number, int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "f", number);
    }

    /** Formats a number with one decimal, or none if it is an integer. A value that was not measured (NaN) is a dash. */
    public static String oneDecimal(double number) {
        return Double.isNaN(number) ? "-" : decimals(number, number == Math.rint(number) ? 0 : 1);
    }

    /** Formats a number with two decimals. */
    public static String twoDecimals(double number) {
        return decimals(number, 2);
    }

    /** Formats a number with three significant digits, but at most two decimals. NaN is a dash. */
    public static String threeDigits(double number) {
        return Double.isNaN(number) ? "-" : decimals(number, number >= 100 ? 0 : number >= 10 ? 1 : 2);
    }

    /** Formats a fraction as a percentage with one decimal, or two decimals below 10%. */
    public static String finePercent(double fraction) {
        return decimals(100 * fraction, fraction > 0 && fraction < 0.1 ? 2 : 1) + "%";
    }

    /** Formats a fraction in ASCII, which terminals and pages can share: {@code 12.5%} or {@code <0.1%}. */
    public static String percent(double fraction) {
        return fraction > 0 && fraction < 0.0005 ? "<0.1%" : decimals(100 * fraction, 1) + "%";
    }

    /** Formats a share in percent with one decimal. Only an exact 0 or 1 becomes 0 or 100%. */
    public static String percent(long part, long whole) {
        if (whole == 0) {
            return "–";
        }
        String percent;
        if (part == 0 || part == whole) {
            percent = part == 0 ? "0" : "100";
        } else {
            BigDecimal exact =
                    BigDecimal.valueOf(100 * part).divide(BigDecimal.valueOf(whole), 1, RoundingMode.HALF_UP);
            percent =
                    exact.max(new BigDecimal("0.1")).min(new BigDecimal("99.9")).toPlainString();
        }
        return percent + "%";
    }

    /** Shortens a text to a maximum number of characters. */
    public static String brief(String text, int max) {
        return text.length() > max ? text.substring(0, max - 1) + "…" : text;
    }

    /** Shortens a key and escapes its control characters. */
    public static String key(String key) {
        return ControlCharacters.escape(brief(key, 70));
    }
}
