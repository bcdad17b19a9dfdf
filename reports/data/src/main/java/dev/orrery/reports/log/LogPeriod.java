package dev.orrery.reports.log;

import static dev.orrery.reports.log.LoggedRequest.UNKNOWN;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.time.Durations;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The period that {@code --from} and {@code --until} select in one log. Times are nanoseconds on the log's clock. */
public final class LogPeriod {
    private static final Pattern CLOCK =
            Pattern.compile("(?:(\\d{4}-\\d\\d-\\d\\d)[T ])?(\\d\\d?)(:[:.\\d]+)(Z|[-+][:\\d]+)?");
    private static final long HOUR = 3600 * TimeParser.SECOND;

    /** The nanoseconds by which buffers may reorder the lines of a sorted log. */
    private static final long MAX_DISORDER = 10 * TimeParser.SECOND;

    private final LogOptions options;
    private final LogClock clock;
    private long correction;
    private long origin = UNKNOWN;
    private long from = Long.MIN_VALUE;
    private long until = Long.MAX_VALUE;

    /** The time at which a limit without a date occurs again. */
    private long repeatsAt = Long.MAX_VALUE;

    private long earlier;
    private long later;
    private boolean hasRows;

    LogPeriod(LogOptions options, LogClock clock) {
        this.options = options;
        this.clock = clock;
    }

    /** Returns whether the meaning of a limit depends on the first line of a file. */
    public static boolean isRelative(LogOptions options) {
        return Stream.of(options.from(), options.until())
                .anyMatch(limit -> limit != null && !limit.matches("\\d{4}-.*"));
    }

    /** Returns whether a row started in the period. */
    boolean contains(long start, long duration, long line) throws InvalidLineException {
        if (start == UNKNOWN) {
            return true;
        }
        if (origin == UNKNOWN) {
            correction = options.hasPeriod() ? clock.correction() : 0;
            // Offsets must fall on the same whole seconds as the timestamps.
            origin = start + correction - (correction == 0 ? 0 : Math.floorMod(start + correction, TimeParser.SECOND));
            until = options.until() == null ? until : snap(resolve("--until", options.until()));
            from = options.from() == null ? from : start(options.from());
        }
        if (options.hasPeriod() && start + Math.max(0, duration) < origin - MAX_DISORDER && isRelative(options)) {
            throw new InvalidLineException(
                    line,
                    "this request is older than the first line; sort the log, or give --from and --until with dates");
        }
        if (start >= repeatsAt) {
            throw new InvalidLineException(
                    line,
                    "the log reaches this time on several days; add a date to --from and --until, as in "
                            + format(repeatsAt));
        }
        long estimate = start + correction;
        earlier += estimate < from ? 1 : 0;
        later += estimate >= until && estimate >= from ? 1 : 0;
        boolean isInside = estimate >= from && estimate < until;
        hasRows |= isInside;
        return isInside;
    }

    /** Returns whether the log has rows so far, but only outside the period. */
    public boolean isEmpty() {
        return !hasRows && origin != UNKNOWN;
    }

    /** Lines are usually written when requests end, so an offset of zero must include slow requests that started before the first line. */
    private long start(String text) throws InvalidLineException {
        long limit = snap(resolve("--from", text));
        return limit == origin && !CLOCK.matcher(text).matches() ? Long.MIN_VALUE : limit;
    }

    /** Moves a limit to the nearest whole second if the timestamps are no finer. */
    private long snap(long limit) {
        return correction == 0
                ? limit
                : limit + correction - 1 - Math.floorMod(limit + correction - 1, TimeParser.SECOND);
    }

    private long resolve(String option, String text) throws InvalidLineException {
        Matcher parts = CLOCK.matcher(text);
        try {
            if (!parts.matches() || !clock.hasDates()) {
                return Math.addExact(origin, Durations.parse(text));
            }
            LocalTime time =
                    LocalTime.parse((parts.group(2).length() < 2 ? "0" : "") + parts.group(2) + parts.group(3));
            ZoneOffset zone = parts.group(4) == null ? zone() : ZoneOffset.of(parts.group(4));
            // A round time shortly before the first line is on the same day, and so is a start that would follow the
            // end.
            OffsetDateTime first = Instant.ofEpochSecond(0, origin).atOffset(zone);
            boolean isNextDay = time.toNanoOfDay() < first.toLocalTime().toNanoOfDay() - HOUR
                    && first.plusDays(1).with(time).toInstant().isBefore(Instant.ofEpochSecond(0, until));
            LocalDate day = parts.group(1) != null
                    ? LocalDate.parse(parts.group(1))
                    : first.toLocalDate().plusDays(isNextDay ? 1 : 0);
            long nanos =
                    ChronoUnit.NANOS.between(Instant.EPOCH, day.atTime(time).toInstant(zone));
            repeatsAt = parts.group(1) != null ? repeatsAt : Math.min(repeatsAt, nanos + 24 * HOUR);
            return nanos;
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException invalid) {
            InvalidLineException error = new InvalidLineException(
                    1,
                    "for this log, " + option + " must be an offset such as 90s"
                            + (clock.hasDates() ? ", or a time such as 14:05 or 2026-01-31T14:05:30" : "") + ", not '"
                            + text + "'");
            error.initCause(invalid);
            throw error;
        }
    }

    private ZoneOffset zone() {
        return Objects.requireNonNullElse(clock.zone(), ZoneOffset.UTC);
    }

    /** Returns a time as the options accept it. */
    public String format(long time) {
        return clock.hasDates()
                ? Instant.ofEpochSecond(0, time)
                        .atOffset(zone())
                        .toLocalDateTime()
                        .truncatedTo(ChronoUnit.MILLIS)
                        .toString()
                : Durations.format(Math.max(0, time - origin));
    }

    /** Returns the limits beyond which the log continues. The time up to such a limit counts even if it has no requests. */
    public LongStream crossedLimits() {
        return LongStream.concat(
                LongStream.of(from).limit(earlier), LongStream.of(until).limit(later));
    }

    /** Returns the end of the period, or {@link Long#MAX_VALUE} if it has none. */
    public long until() {
        return until;
    }

    /** Returns what the options selected, if they were given. */
    Stream<String> note() {
        return !options.hasPeriod() || origin == UNKNOWN
                ? Stream.empty()
                : Stream.of("skipped " + Counted.of(earlier + later, "line") + " outside the period"
                        + (from == Long.MIN_VALUE ? "" : " from " + format(from))
                        + (options.until() == null ? "" : " until " + format(until))
                        + "; the first request in the file started at " + format(origin));
    }
}
