package dev.orrery.reports.latency;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.AxisLayout;
import dev.orrery.reports.plot.TimeFrame;
import dev.orrery.reports.series.TimeWindows;
import dev.orrery.reports.text.Format;
import dev.orrery.sim.time.Durations;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The period of a log, divided into windows. Offsets are nanoseconds since its start. */
final class Timeline {
    static final long SECOND = 1_000_000_000L;

    private static final long MINUTE = 60 * SECOND;
    private static final long DAY = 24 * 60 * MINUTE;
    private static final int MIN_WINDOWS = 10;

    /** The number of a window must fit in a byte. */
    private static final int MAX_WINDOWS = 120;

    private static final int MAX_MOMENTS = 720;

    final TimeWindows windows;

    /** A finer division, for counts that need no percentiles. */
    final TimeWindows moments;

    private final long origin;

    /** The time that an offset of 0 has in sentences. The history of a run keeps the times of that run. */
    private final long shownOrigin;

    private final LogSource source;
    private final ZoneOffset zone;

    Timeline(RequestTable table) {
        source = table.sources.get(0);
        zone = Objects.requireNonNullElse(source.zone(), ZoneOffset.UTC);
        long resolution =
                table.sources.stream().mapToLong(LogSource::resolution).max().orElseThrow();
        long tick = resolution == SECOND ? SECOND : 1;
        origin = Math.floorDiv(table.first(), tick) * tick;
        shownOrigin = table.runRequests == null ? 0 : origin;
        long span = Math.max(1, (table.last() - origin + tick - 1) / tick) * tick;
        span = span == 1 ? resolution : span;
        // A small log gets fewer windows, so that each has enough requests for percentiles.
        int count = Math.max(MIN_WINDOWS, Math.min(MAX_WINDOWS, (int)
                Math.sqrt(2.5 * (table.size() - table.ownAnswers()))));
        windows = new TimeWindows(Math.max(resolution, step(span, count)), span, true);
        moments = new TimeWindows(Math.max(resolution, step(span, MAX_MOMENTS)), span, true);
    }

    /** Returns the shortest round duration that divides a span into at most a number of parts. */
    private static long step(long span, int parts) {
        if (span <= parts * 10L * SECOND) {
            return TimeWindows.over(span, parts).width();
        }
        return LongStream.of(15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200)
                .map(seconds -> seconds * SECOND)
                .filter(step -> span <= parts * step)
                .findFirst()
                .orElse((span / parts / DAY + 1) * DAY);
    }

    long offset(long time) {
        return time - origin;
    }

    int windowAt(long time) {
        return windows.of(Math.max(0, offset(time)));
    }

    /** Returns the time of an offset on the log's clock. */
    long time(long offset) {
        return origin + offset;
    }

    /** Returns the offset at which a window ends. */
    long end(int window) {
        return window + 1 < windows.count() ? windows.start(window + 1) : windows.end();
    }

    /** Returns the nanoseconds over which each window's rates are measured. */
    long fullWidth() {
        return Math.min(windows.width(), windows.end());
    }

    /** Returns the length of the period with its unit. */
    String length() {
        long minutes = (windows.end() + MINUTE / 2) / MINUTE;
        if (windows.end() < 10 * MINUTE) {
            return Durations.brief(windows.end());
        }
        return windows.end() > 3 * DAY
                ? Format.count((windows.end() + DAY / 2) / DAY, "day")
                : (minutes < 60 ? "" : minutes / 60 + "h ") + minutes % 60 + "m";
    }

    /** Returns the period in words, such as {@code 2026-03-04 10:00:00 to 10:05:00 UTC}; empty without dates. */
    String period() {
        String full = "uuuu-MM-dd HH:mm:ss";
        return source.hasDates()
                ? format(0, full) + " to " + format(windows.end(), isOneDay() ? "HH:mm:ss" : full) + " " + zoneName()
                : "";
    }

    /** Returns a boundary of some windows for a sentence. */
    String moment(long offset, TimeWindows division) {
        return source.hasDates()
                ? format(
                        offset,
                        (isOneDay() ? "" : windows.end() > 300 * DAY ? "uuuu-MM-dd " : "MMM d ")
                                + clockPattern(division.width()))
                : Durations.brief(shownOrigin + offset);
    }

    /** Returns a time in ISO 8601, or null if the log has no dates. */
    @Nullable
    String iso(long offset) {
        return source.hasDates()
                ? format(offset, "uuuu-MM-dd'T'HH:mm:ss.SSS" + (source.zone() == null ? "" : "XXX"))
                : null;
    }

    Axis axis(List<TimeFrame.Fault> bands) {
        TimeFrame frame = new TimeFrame(0, windows.end(), bands, List.of());
        return source.hasDates()
                ? new Axis(period(), Axis.Scale.LINEAR, frame, this::ticks)
                : Axis.time("time since the first request", frame);
    }

    private List<AxisLayout.Tick> ticks(int max) {
        long step = Math.max(SECOND / 1000, step(windows.end(), Math.max(2, Math.min(max, 8))));
        String pattern = step >= DAY ? "uuuu-MM-dd" : (windows.end() > DAY ? "MMM d " : "") + clockPattern(step);
        List<AxisLayout.Tick> ticks = new ArrayList<>();
        // A label at the very end would be cut off.
        for (long at = Math.floorMod(-origin - zone.getTotalSeconds() * SECOND, step);
                at <= 0.97 * windows.end();
                at += step) {
            ticks.add(new AxisLayout.Tick(at / 1e9, format(at, pattern)));
        }
        return ticks;
    }

    private static String clockPattern(long step) {
        return step >= MINUTE ? "HH:mm" : step >= SECOND ? "HH:mm:ss" : "HH:mm:ss.SSS";
    }

    private boolean isOneDay() {
        return format(0, "uuuu D").equals(format(windows.end(), "uuuu D"));
    }

    private String zoneName() {
        return source.zone() == null ? "local time" : zone.equals(ZoneOffset.UTC) ? "UTC" : "UTC" + zone;
    }

    private String format(long offset, String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT)
                .format(Instant.ofEpochSecond(0, origin + offset).atOffset(zone));
    }
}
