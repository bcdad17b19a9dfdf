package dev.orrery.sim.time;

import static org.apiguardian.api.API.Status.STABLE;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * Static methods that parse and format durations. A duration is a number and one of the units {@code ns us ms s m h}, such as
 * {@code 250us}, {@code 1.5s} or {@code 2h}. Other common spellings are parsed too: {@code 100 ms}, {@code 5 sec}, {@code 3 µs},
 * {@code 1m30s}.
 *
 * <p>{@link #parse} returns the exact number of nanoseconds that was passed to {@link #format}.
 */
@API(status = STABLE, since = "0.2.0")
public final class Durations {
    /** White space, including no-break spaces, which Orrery's reports put between a number and its unit. */
    private static final String BLANKS = "[\\s\\p{Z}]*";

    private static final Pattern PART =
            Pattern.compile("([0-9]+(?:\\.[0-9]+)?)" + BLANKS + "([^0-9\\s\\p{Z}]*)" + BLANKS);
    private static final int MAX_LENGTH = 40;
    private static final MathContext THREE_DIGITS = new MathContext(3, RoundingMode.HALF_UP);
    private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(Long.MAX_VALUE);

    private Durations() {}

    /**
     * Parses a duration.
     *
     * @param text a decimal number that is not negative, followed by its unit; or several such parts, with the largest unit first
     * @return nanoseconds, at least 0
     * @throws IllegalArgumentException if the text is not a number with a known unit, is negative, is above 2<sup>63</sup> - 1 ns (292
     *     years), or is not an integer number of nanoseconds; the message says which
     */
    public static long parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "a duration of " + text.length() + " characters is too long: the maximum is " + MAX_LENGTH);
        }
        if (text.startsWith("-") && PART.matcher(text.substring(1)).lookingAt()) {
            throw bad(text, "is negative: a duration must be at least 0");
        }
        Matcher part = PART.matcher(text);
        BigDecimal nanos = BigDecimal.ZERO;
        Unit before = null;
        int end = 0;
        while (end < text.length() || before == null) {
            if (!part.find(end) || part.start() != end) {
                throw bad(text, "is not a duration: use a number and a unit, such as 10ms");
            }
            Unit unit = unit(text, part.group(2));
            if (before != null && unit.compareTo(before) <= 0) {
                throw bad(text, "is not a duration: put the larger unit first, such as 1m30s");
            }
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit.nanos)));
            before = unit;
            end = part.end();
        }
        if (nanos.compareTo(MAX_NANOS) > 0) {
            throw bad(text, "is too long: the maximum is " + format(Long.MAX_VALUE) + " (292 years)");
        }
        if (nanos.stripTrailingZeros().scale() > 0) {
            throw bad(text, "is finer than 1ns: a duration must be an integer number of nanoseconds");
        }
        return nanos.longValueExact();
    }

    /**
     * Formats a duration exactly: in hours or minutes if it is an integer number of them, otherwise in the largest of the units
     * {@code s ms us ns} that is not longer than the duration, with as many decimals as necessary.
     *
     * @param nanos any number of nanoseconds; a negative value gets a minus sign
     */
    public static String format(long nanos) {
        if (nanos == 0) {
            return "0s";
        }
        Unit unit = fitting(nanos);
        String whole = Long.toString(nanos / unit.nanos);
        long rest = Math.abs(nanos % unit.nanos);
        if (rest == 0) {
            return whole + unit.word;
        }
        // Units with a fraction are powers of ten, so this is a one and all decimals.
        String decimals = Long.toString(unit.nanos + rest);
        int end = decimals.length();
        while (decimals.charAt(end - 1) == '0') {
            end--;
        }
        return whole + "." + decimals.substring(1, end) + unit.word;
    }

    /**
     * Adds to a time or a duration. The result is at most 2<sup>63</sup> - 1 ns, the end of virtual time.
     *
     * @param nanos at least 0
     * @param more at least {@code -nanos}
     */
    public static long plus(long nanos, long more) {
        long sum = nanos + more;
        return sum < 0 ? Long.MAX_VALUE : sum;
    }

    /** Formats a duration with three significant digits, such as {@code 1.02s}; exactly if it is below a microsecond. */
    public static String brief(long nanos) {
        return format(BigDecimal.valueOf(nanos).round(THREE_DIGITS).longValue());
    }

    /**
     * Formats a measured value for display. A duration is rounded to three significant digits, unless it would then appear equal to its
     * limit.
     *
     * @param figure a duration, or any other string, which is returned unchanged
     * @param limit the text of the limit, such as {@code < 100ms}
     */
    public static String brief(String figure, String limit) {
        try {
            String rounded = brief(parse(figure));
            return limit.endsWith(rounded) ? figure : rounded;
        } catch (IllegalArgumentException other) {
            return figure;
        }
    }

    private static Unit unit(String text, String word) {
        if (word.isEmpty()) {
            throw bad(
                    text,
                    "has no unit: add one of ns us ms s m h, such as " + text.strip() + "ms or " + text.strip() + "s");
        }
        for (Unit unit : Unit.values()) {
            if (unit.word.equals(word) || unit.alsoWritten.contains(" " + word.toLowerCase(Locale.ROOT) + " ")) {
                return unit;
            }
        }
        if (word.endsWith("..")) {
            throw bad(text, "is a range, but only a single duration is allowed here");
        }
        throw bad(text, "has the unknown unit '" + word + "': use one of ns us ms s m h");
    }

    /** Returns the unit for a duration that is not 0. Minutes and hours only if whole, since a fraction may have endless decimals. */
    private static Unit fitting(long nanos) {
        for (Unit unit : Unit.VALUES) {
            if (unit.wholeOnly ? nanos % unit.nanos == 0 : nanos >= unit.nanos || nanos <= -unit.nanos) {
                return unit;
            }
        }
        throw new IllegalArgumentException("no unit for a duration of " + nanos + "ns");
    }

    private static IllegalArgumentException bad(String text, String reason) {
        return new IllegalArgumentException("'" + text + "' " + reason);
    }

    /** The units, longest first. */
    private enum Unit {
        HOUR("h", 3_600_000_000_000L, true, "hr", "hour", "hours"),
        MINUTE("m", 60_000_000_000L, true, "min", "mins", "minute", "minutes"),
        SECOND("s", 1_000_000_000, false, "sec", "secs", "second", "seconds"),
        MILLISECOND("ms", 1_000_000, false),
        // The micro sign and the Greek letter.
        MICROSECOND("us", 1_000, false, "\u00B5s", "\u03BCs"),
        NANOSECOND("ns", 1, false);

        private static final List<Unit> VALUES = List.of(values());

        private final String word;
        private final long nanos;
        private final boolean wholeOnly;
        private final String alsoWritten;

        Unit(String word, long nanos, boolean wholeOnly, String... alsoWritten) {
            this.word = word;
            this.nanos = nanos;
            this.wholeOnly = wholeOnly;
            this.alsoWritten = " " + String.join(" ", alsoWritten) + " ";
        }
    }
}
