package dev.orrery.reports.log;

import static dev.orrery.reports.log.LoggedRequest.UNKNOWN;

import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.reports.input.Lines;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A parser for the dates and numbers in one field of a log. A date without a time zone is read as UTC. */
final class TimeParser {
    static final long SECOND = 1_000_000_000L;

    private static final String CLOCK =
            "(?<h>\\d\\d):(?<m>\\d\\d):(?<s>\\d\\d)(?<fraction>[.,]\\d+|) ?(?<zone>Z|UTC|[-+]\\d\\d(?::?\\d\\d)?|)";
    private static final Pattern YEAR_FIRST =
            Pattern.compile("(?<year>\\d{4})[-/](?<month>\\d\\d)[-/](?<day>\\d\\d)[T ]" + CLOCK);
    private static final Pattern DAY_FIRST =
            Pattern.compile("(?<day>\\d\\d?)/(?<month>[A-Z][a-z]{2})/(?<year>\\d{4})[: ]" + CLOCK);
    private static final Pattern QUANTITY =
            Pattern.compile("([-+]?\\d{1,30}(?:\\.\\d{1,30})?(?:[eE][-+]?\\d\\d?)?) ?(\\p{L}*)");
    private static final List<String> MONTHS =
            List.of("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec");

    private final @Nullable LatencyUnit unit;
    private final long nanosPerUnit;
    private long resolution = Long.MAX_VALUE;
    private @Nullable ZoneOffset zone;

    // Neighbouring lines mostly differ only in their seconds, so the text around the seconds is parsed once.
    private String beforeSeconds = "";
    private String afterSeconds = "";
    private long minute;
    private @Nullable String lastDate;
    private long lastNanos;

    /** Creates a parser whose numbers have a unit. Without a unit, it reads only dates and values such as {@code 3ms}. */
    TimeParser(@Nullable LatencyUnit unit) {
        this.unit = unit;
        nanosPerUnit = unit == null ? 0 : unit.nanos(BigDecimal.ONE);
    }

    /** Returns whether nanoseconds since 1970 are in the years 2001 to 2096, so that they are probably a date. */
    static boolean isDate(long nanos) {
        return nanos >= SECOND * SECOND && nanos < 4 * SECOND * SECOND;
    }

    /** Returns the nanoseconds that a value stands for, or {@code UNKNOWN} if it is invalid. */
    long parse(String text) {
        if (text.equals(lastDate)) {
            return lastNanos;
        } else if (text.indexOf(':') >= 0) {
            lastNanos = date(text);
            lastDate = text;
            return lastNanos;
        }
        long plain = unit == null ? UNKNOWN : decimal(text, 0, text.length(), nanosPerUnit);
        if (plain != UNKNOWN) {
            return plain;
        }
        Matcher quantity = QUANTITY.matcher(Lines.decoded(text));
        LatencyUnit stated =
                !quantity.matches() ? null : quantity.group(2).isEmpty() ? unit : LatencyUnit.named(quantity.group(2));
        if (stated == null) {
            return UNKNOWN;
        }
        BigDecimal number = new BigDecimal(quantity.group(1));
        resolution = Math.max(1, Math.min(resolution, stated.nanos(number.ulp())));
        long nanos = stated.nanos(number.abs());
        return nanos > Long.MAX_VALUE / 2 ? UNKNOWN : number.signum() * nanos;
    }

    /** Returns the total of the durations that nginx lists for the attempts of a request, or {@code UNKNOWN}. */
    long parseAttempts(String text) {
        return text.indexOf(' ') < 0
                ? parse(text)
                : Stream.of(text.split(", | : ", -1))
                        .mapToLong(this::parse)
                        .filter(nanos -> nanos >= 0)
                        .reduce(Long::sum)
                        .orElse(UNKNOWN);
    }

    private long decimal(String text, int from, int to, long scale) {
        long whole = 0;
        int at = from;
        while (at < to && at - from < 18 && isDigit(text.charAt(at))) {
            whole = 10 * whole + (text.charAt(at++) - '0');
        }
        if (at == from || whole > Long.MAX_VALUE / 2 / scale || (at < to && text.charAt(at++) != '.')) {
            return UNKNOWN;
        }
        long nanos = whole * scale;
        long step = scale;
        for (; at < to; at++) {
            if (!isDigit(text.charAt(at))) {
                return UNKNOWN;
            }
            step /= 10;
            nanos += step * (text.charAt(at) - '0');
        }
        resolution = Math.max(1, Math.min(resolution, step));
        return nanos;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private long date(String text) {
        long known = inSameMinute(text);
        if (known != UNKNOWN) {
            return known;
        }
        Matcher date = YEAR_FIRST.matcher(text);
        if (!date.matches() && !date.usePattern(DAY_FIRST).matches()) {
            return UNKNOWN;
        }
        try {
            String stated = date.group("zone");
            ZoneOffset offset = stated.isEmpty() || stated.equals("UTC") ? ZoneOffset.UTC : ZoneOffset.of(stated);
            int month =
                    date.group("month").length() == 3 ? MONTHS.indexOf(date.group("month")) + 1 : part(date, "month");
            LocalDateTime time =
                    LocalDateTime.of(part(date, "year"), month, part(date, "day"), part(date, "h"), part(date, "m"));
            minute = Math.multiplyExact(time.toEpochSecond(offset), SECOND);
            zone = zone == null && !stated.isEmpty() ? offset : zone;
        } catch (DateTimeException | ArithmeticException invalid) {
            return UNKNOWN;
        }
        beforeSeconds = text.substring(0, date.start("s"));
        afterSeconds = text.substring(date.end("fraction"));
        return inSameMinute(text);
    }

    private long inSameMinute(String text) {
        if (beforeSeconds.isEmpty() || !text.startsWith(beforeSeconds) || !text.endsWith(afterSeconds)) {
            return UNKNOWN;
        }
        long seconds =
                decimal(text.replace(',', '.'), beforeSeconds.length(), text.length() - afterSeconds.length(), SECOND);
        return seconds == UNKNOWN || seconds >= 61 * SECOND ? UNKNOWN : minute + seconds;
    }

    private static int part(Matcher date, String name) {
        return Integer.parseInt(date.group(name));
    }

    /** Returns the nanoseconds of the finest digit so far, or a second before the first value. */
    long resolution() {
        return resolution == Long.MAX_VALUE ? SECOND : resolution;
    }

    /** Returns the first date's time zone, UTC for numbers, or null if the dates have no zone. */
    @Nullable
    ZoneOffset zone() {
        return unit != null ? ZoneOffset.UTC : zone;
    }

    @Nullable
    LatencyUnit unit() {
        return unit;
    }
}
