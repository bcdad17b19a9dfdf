package dev.orrery.sim.history.file;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts the times of one file to nanoseconds. The unit is part of the field's name, or follows from the magnitude of times since 1970.
 * Otherwise it is the {@linkplain HistoryText#timeUnit unit that the user gave}. Without that, integers in a field called {@code time} are nanoseconds, as in Jepsen, and other times are only compared.
 */
final class EventTimes {
    static final String FIELD = "time";

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,18}(\\.[0-9]+)?");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d.*");

    /** A date with a time of day, in UTC unless it has an offset. */
    private static final DateTimeFormatter DATES = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .appendPattern("[XXX][XX][X]")
            .parseDefaulting(ChronoField.OFFSET_SECONDS, 0)
            .toFormatter(Locale.ROOT);

    private static final List<String> UNITS = List.of("ns", "us", "ms", "s");

    /** The seconds since 1970 in the years 2015 to 2039. */
    private static final long FIRST_SECOND = 1_420_000_000L;

    private static final long LAST_SECOND = 2_200_000_000L;

    /** Each number with at most this many digits fits into 64 bits. */
    private static final int MAX_DIGITS = 18;

    /**
     * The kind of the times in one file.
     *
     * @param unit the unit, or {@code date}; empty if it is unknown, so that times are only compared
     * @param since1970 whether the times count from 1970
     */
    record Scale(String unit, boolean since1970) {}

    private EventTimes() {}

    /** Returns whether a value can be a time. */
    static boolean isTime(Object value) {
        return value instanceof Long || value instanceof BigDecimal || isDate(value) || isNumber(value);
    }

    /** Returns the message for a value that cannot be a time. */
    static String notATime(Object value) {
        return (value instanceof Number ? value.toString() : EdnWriter.text(value))
                + " is not a valid time; write a number with at most " + MAX_DIGITS
                + " digits, or a date such as 2026-01-31T12:00:00Z";
    }

    /**
     * Converts the field {@link #FIELD} of all events that have one.
     *
     * @param name the name of the field in the text
     */
    static Scale convert(HistoryText text, String name, List<RecordedEvent> events) throws UnreadableHistoryException {
        boolean dates = events.stream().anyMatch(event -> isDate(event.get(FIELD)));
        boolean fractions = false;
        for (RecordedEvent event : events) {
            Object value = event.get(FIELD);
            if (value != null) {
                Number time = dates ? nanosSince1970(value) : number(value);
                if (time == null) {
                    throw text.error(
                            event.placeOf(FIELD),
                            dates && !isDate(value)
                                    ? ":" + name + " is not a date, although it is in other events"
                                    : notATime(value));
                }
                fractions |= time instanceof BigDecimal;
                event.set(FIELD, time);
            }
        }
        if (dates) {
            return new Scale("date", true);
        }
        String magnitude = magnitude(text, name, events, fractions);
        String unit = FieldRole.unit(name);
        if (unit.isEmpty()) {
            unit = magnitude.isEmpty() ? text.timeUnit() : magnitude;
        }
        if (unit.isEmpty() && name.equalsIgnoreCase(FIELD) && !fractions) {
            unit = UNITS.get(0);
        }
        if (!unit.isEmpty() && (fractions || !unit.equals(UNITS.get(0)))) {
            for (RecordedEvent event : events) {
                if (event.get(FIELD) instanceof Number time) {
                    Long nanos = nanos(time, unit);
                    if (nanos == null) {
                        throw text.error(event.placeOf(FIELD), "this time is too large to be in " + unit);
                    }
                    event.set(FIELD, nanos);
                }
            }
        }
        return new Scale(unit, !magnitude.isEmpty());
    }

    /** Converts a time in {@code ns}, {@code us}, {@code ms} or {@code s} to nanoseconds; null if it is too large. */
    static @Nullable Long nanos(Number time, String unit) {
        BigInteger nanos =
                exact(time).scaleByPowerOfTen(3 * UNITS.indexOf(unit)).toBigInteger();
        return nanos.bitLength() < Long.SIZE ? (Long) nanos.longValue() : null;
    }

    /** Returns the unit in which all times are in this century's first decades; empty if there is none. */
    private static String magnitude(HistoryText text, String name, List<RecordedEvent> events, boolean fractions)
            throws UnreadableHistoryException {
        String common = null;
        RecordedEvent different = null;
        for (RecordedEvent event : events) {
            if (event.get(FIELD) instanceof Number time) {
                String unit = magnitude(time.longValue());
                if (unit.isEmpty()) {
                    return "";
                }
                different = different == null && common != null && !common.equals(unit) ? event : different;
                common = common == null ? unit : common;
            }
        }
        if (different != null && common != null) {
            throw text.error(
                    different.placeOf(FIELD),
                    "this " + name + " uses a different unit than the first one, which is in " + common);
        }
        // Integers of this size in Jepsen's field are nanoseconds in the second second of a run.
        boolean isRelative = "s".equals(common) && name.equals(FIELD) && !fractions;
        return common == null || isRelative ? "" : common;
    }

    private static String magnitude(long time) {
        long perSecond = 1;
        for (int i = UNITS.size() - 1; i >= 0; i--) {
            if (time >= FIRST_SECOND * perSecond && time <= LAST_SECOND * perSecond) {
                return UNITS.get(i);
            }
            perSecond *= 1000;
        }
        return "";
    }

    private static boolean isDate(@Nullable Object value) {
        return value instanceof String words && DATE.matcher(words).matches();
    }

    private static boolean isNumber(@Nullable Object value) {
        return value instanceof String words && NUMBER.matcher(words).matches();
    }

    private static @Nullable Number nanosSince1970(Object value) {
        try {
            String date =
                    value.toString().replaceFirst(" ", "T").replace(" ", "").replace(',', '.');
            Instant instant = Instant.from(DATES.parse(date));
            return Math.addExact(Math.multiplyExact(instant.getEpochSecond(), 1_000_000_000L), instant.getNano());
        } catch (DateTimeException | ArithmeticException invalid) {
            return null;
        }
    }

    /** Returns a number as a {@code Long} if it is whole, otherwise as a {@code BigDecimal}; null if it is too large or not a number. */
    private static @Nullable Number number(Object value) {
        if (value instanceof Long whole) {
            return whole;
        }
        if (!(value instanceof BigDecimal) && !isNumber(value)) {
            return null;
        }
        BigDecimal exact = new BigDecimal(value.toString());
        if (exact.precision() - exact.scale() > MAX_DIGITS) {
            return null;
        }
        return exact.stripTrailingZeros().scale() <= 0 ? (Number) exact.longValue() : exact;
    }

    private static BigDecimal exact(Number time) {
        return time instanceof BigDecimal part ? part : BigDecimal.valueOf(time.longValue());
    }
}
