package dev.orrery.sim.workload;

import dev.orrery.sim.time.Durations;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rate, such as {@code 200/s} or {@code 30/m}.
 *
 * @param count number of operations, at least 1
 * @param per unit of time in nanoseconds, at least 1
 */
public record Rate(long count, long per) {

    private static final Pattern WORDS = Pattern.compile("([0-9]{1,9})[\\s\\p{Z}]*/[\\s\\p{Z}]*(\\p{L}+)[\\s\\p{Z}]*");

    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,8}(?![0-9.,])");

    /** Creates a rate after checking both numbers. */
    public Rate {
        if (count < 1 || per < 1) {
            throw new IllegalArgumentException(
                    "a rate of " + count + " in " + Durations.format(per) + " must be greater than 0");
        }
    }

    /**
     * Parses a rate: an integer, a slash and a unit of {@code ns us ms s m h}.
     *
     * @throws IllegalArgumentException if the text is not a rate, or the number is 0 or has more than 9 digits
     */
    public static Rate parse(String text) {
        if (text.matches("[1-9][0-9]{9,} */.*")) {
            throw new IllegalArgumentException("'" + text + "' is too high: the number can have at most nine digits");
        }
        Matcher words = WORDS.matcher(text);
        if (!words.matches()) {
            Matcher number = NUMBER.matcher(text);
            throw new IllegalArgumentException(
                    "'" + text + "' is not a rate: use an integer, a slash and a time unit, such as "
                            + (number.lookingAt() ? number.group() : "200") + "/s, or 30/m for a low rate");
        }
        long count = Long.parseLong(words.group(1));
        if (count == 0) {
            throw new IllegalArgumentException("'" + text + "' must be greater than 0");
        }
        return new Rate(count, Durations.parse("1" + words.group(2)));
    }

    /** Returns the mean time between operations in nanoseconds, at least 1. */
    public long gap() {
        return Math.max(1, per / count);
    }

    /** Returns the form that {@link #parse} accepts. */
    @Override
    public String toString() {
        return count + "/" + Durations.format(per).substring(1);
    }
}
