package dev.orrery.reports.log;

import static dev.orrery.reports.log.LoggedRequest.UNKNOWN;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.reports.input.Lines;
import dev.orrery.sim.time.Durations;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The timestamps and durations of a log: their units, their meaning, and their values in the current row. */
public final class LogClock {
    private static final long MAX_DURATION = 365 * LatencyUnit.MAX_NANOS;

    private static final long MINUTE = 60 * TimeParser.SECOND;

    /** The number of possible timestamps in a log's period from which rounding changes neither its rate nor its charts. */
    private static final long STEPS_FOR_RATE = 1_000;

    private final Columns columns;
    private final Map<LogField, TimeParser> parsers = new EnumMap<>(LogField.class);
    private final LogField stamp;
    private final boolean stampIsEnd;
    private final boolean hasDates;
    private final boolean hasRecentDates;

    /** Whether the duration is nginx's list of the times of its attempts. */
    final boolean isUpstreamTime;

    private final LongSummaryStatistics stamps = new LongSummaryStatistics();

    /** The nanoseconds that divide all timestamps of a table so far: a power of ten for numbers, or a minute for dates. 0 for none. */
    private long roundness;

    private long start;
    private long duration;

    LogClock(Columns columns, LogOptions options) throws InvalidLineException {
        this.columns = columns;
        isUpstreamTime = columns.name(LogField.DURATION).equalsIgnoreCase("upstream_response_time");
        LatencyUnit given = options.timeUnit();
        for (LogField field : LogField.values()) {
            if (field.isTime() && columns.has(field)) {
                TimeParser parser = new TimeParser(unit(field, given));
                columns.values(field).forEach(parser::parse);
                parsers.put(field, parser);
            }
        }
        stamp = columns.values(LogField.START).findAny().isPresent()
                ? LogField.START
                : columns.has(LogField.TIME) ? LogField.TIME : LogField.END;
        stampIsEnd = stamp == LogField.END || (stamp == LogField.TIME && columns.dialect.stamp == Dialect.Stamp.END);
        hasRecentDates = columns.values(stamp).map(parser(stamp)::parse).anyMatch(TimeParser::isDate);
        if (hasRecentDates && columns.rows instanceof TableRows) {
            roundness = parser(stamp).unit() == null ? MINUTE : TimeParser.SECOND * TimeParser.SECOND;
        }
        hasDates = hasRecentDates || columns.values(stamp).anyMatch(value -> value.contains(":"));
        if (given != null
                && !options.isShared()
                && parsers.values().stream().noneMatch(parser -> parser.unit() == given)) {
            throw new InvalidLineException(
                    1, "the file already states its units (" + description() + "); remove --time-unit");
        }
    }

    private @Nullable LatencyUnit unit(LogField field, @Nullable LatencyUnit given) throws InvalidLineException {
        String first = columns.values(field)
                .filter(value -> Character.isDigit(value.charAt(0)))
                .findFirst()
                .orElse("");
        if (columns.unit(field) != null || !first.matches("[-+\\d.eE]+")) {
            return columns.unit(field);
        }
        for (LatencyUnit unit : LatencyUnit.values()) {
            if (field != LogField.DURATION && TimeParser.isDate(new TimeParser(unit).parse(first))) {
                return unit;
            }
        }
        if (given == null && !(columns.rows instanceof PatternRows)) {
            throw new InvalidLineException(
                    1,
                    "the unit of '" + columns.name(field)
                            + "' is unknown; add --time-unit ns, us, ms or s, or add the unit to" + " the name, as in "
                            + columns.name(field) + "_ms");
        }
        return given;
    }

    private TimeParser parser(LogField field) {
        return parsers.getOrDefault(field, new TimeParser(null));
    }

    /** Reads the times of the current row, and returns what is wrong with them, or null. */
    @Nullable
    String read() {
        long time = value(stamp);
        start = time;
        duration = value(LogField.DURATION);
        if (columns.has(stamp) && (time == UNKNOWN || (hasRecentDates && !TimeParser.isDate(time)))) {
            start = UNKNOWN;
            return invalidTime(stamp);
        }
        stamps.accept(time);
        while (roundness > TimeParser.SECOND && time % roundness != 0) {
            roundness = roundness == MINUTE ? 0 : roundness / 10;
        }
        if (duration == UNKNOWN && !stampIsEnd && columns.has(LogField.END)) {
            long end = value(LogField.END);
            if (end == UNKNOWN && !columns.get(LogField.END).isEmpty()) {
                return invalidTime(LogField.END);
            }
            // An empty or negative end means that the request never finished.
            duration = end == UNKNOWN || (end < 0 && end < time) ? UNKNOWN : end - time;
        } else if (duration == UNKNOWN
                && columns.dialect != Dialect.ALB
                && !columns.get(LogField.DURATION).isEmpty()) {
            return "'" + columns.name(LogField.DURATION)
                    + "' must be a duration of at least 0, without thousands separators";
        }
        if (duration != UNKNOWN && (duration < 0 || duration > MAX_DURATION)) {
            duration = UNKNOWN;
            return "this request ends before it starts, or lasts more than a year; check its times and their unit";
        }
        start = stampIsEnd && time != UNKNOWN && duration != UNKNOWN ? time - duration : time;
        return null;
    }

    private String invalidTime(LogField field) {
        return "'" + Lines.shown(columns.get(field)) + "' in '" + columns.name(field)
                + "' is not a valid time; write a date such as 2026-01-31T12:00:00Z, or numbers in one unit";
    }

    private long value(LogField field) {
        TimeParser parser = parsers.get(field);
        if (parser == null) {
            return UNKNOWN;
        }
        long sum = 0;
        for (int index : columns.indices(field)) {
            String text = columns.rows.number(index);
            long part = field == LogField.DURATION && isUpstreamTime ? parser.parseAttempts(text) : parser.parse(text);
            if (part == UNKNOWN || (part < 0 && field == LogField.DURATION)) {
                return UNKNOWN;
            }
            sum += part;
        }
        return sum;
    }

    /** Returns the time of a row that is not a request. */
    long timestamp() {
        return value(stamp);
    }

    long start() {
        return start;
    }

    long duration() {
        return duration;
    }

    boolean hasStarts() {
        return columns.has(stamp);
    }

    boolean hasDurations() {
        return columns.has(LogField.DURATION) || (!stampIsEnd && columns.has(LogField.END));
    }

    /** Returns whether a duration is the difference of two timestamps. */
    boolean subtractsTimes() {
        return hasDurations() && !columns.has(LogField.DURATION);
    }

    /** Returns the problem and its fix if the timestamps so far are coarser than a second, and requests share them; otherwise null. */
    public @Nullable String rounding() {
        return step() > TimeParser.SECOND && stamps.getCount() > steps()
                ? "the timestamps are rounded to " + Durations.format(step())
                        + ", which is too coarse to show when the requests arrived. If a spreadsheet saved this file, use the original"
                : null;
    }

    /** Returns whether the timestamps are so {@linkplain #rounding rounded} that they do not show the log's period. */
    public boolean hidesPeriod() {
        return rounding() != null && steps() < STEPS_FOR_RATE;
    }

    private long step() {
        return Math.max(roundness, resolution());
    }

    private long steps() {
        return (stamps.getMax() - stamps.getMin()) / step() + 1;
    }

    /** Returns whether times count from 1970, rather than from the start of a test. */
    public boolean hasDates() {
        return hasDates;
    }

    /** Returns the time zone of the first timestamp, or null if the log has local times without a zone. */
    public @Nullable ZoneOffset zone() {
        return parser(stamp).zone();
    }

    /** Returns the nanoseconds between two possible timestamps, such as a second for nginx's {@code $time_local}. */
    public long resolution() {
        return parser(stamp).resolution();
    }

    /** Returns the nanoseconds to add to a start. A timestamp in whole seconds is rounded down, so the middle of that second is the best estimate. */
    public long correction() {
        return resolution() == TimeParser.SECOND ? TimeParser.SECOND / 2 : 0;
    }

    /** Returns whether all durations so far are whole seconds, which says little about fast requests. */
    public boolean hasCoarseDurations() {
        return hasDurations()
                && parser(columns.has(LogField.DURATION) ? LogField.DURATION : LogField.END)
                                .resolution()
                        >= TimeParser.SECOND;
    }

    /** Returns how the times were read, such as {@code end: time_local, duration: request_time in s}. */
    public String description() {
        List<String> parts = new ArrayList<>();
        parsers.forEach((field, parser) -> {
            boolean isResolved = field == LogField.TIME && hasDurations();
            parts.add((isResolved ? (stampIsEnd ? LogField.END : LogField.START) : field) + ": " + columns.name(field)
                    + (parser.unit() == null ? "" : " in " + parser.unit()));
        });
        return String.join(", ", parts);
    }

    /** Returns whether nothing says that the timestamp is the start of a request. */
    boolean assumesStart() {
        return stamp == LogField.TIME
                && columns.has(LogField.DURATION)
                && columns.dialect.stamp == Dialect.Stamp.ASSUMED_START;
    }
}
