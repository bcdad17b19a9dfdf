package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.Progress;
import dev.orrery.sim.time.Durations;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Shows the progress of a long job on standard error: on a terminal in one line, which is overwritten and erased at the end;
 * elsewhere in a line every ten seconds.
 */
public final class ProgressDisplay implements AutoCloseable {
    private static final long INTERVAL_NANOS = 200_000_000L;

    /** A run that is over sooner shows no progress. */
    private static final long FIRST_OF_RUN_NANOS = 1_000_000_000L;

    /** A smaller file is read before a progress bar would help. */
    private static final long MIN_BYTES_FOR_BAR = 100_000_000;

    private static final long LOG_INTERVAL_NANOS = 10_000_000_000L;
    private static final int BAR_WIDTH = 20;
    private static final String ERASE_LINE = "\r\u001B[K";

    private final PrintWriter err;
    private final boolean quiet;
    private final boolean terminal;
    private final LongSupplier clock;
    private long startedAt;
    private long nextAt;
    private long doneBefore;
    private long lastDone;
    private String detail = "";
    private boolean isLineShown;

    /**
     * Creates a display, which shows nothing yet.
     *
     * @param terminal whether standard error is a terminal
     */
    public ProgressDisplay(PrintWriter err, boolean quiet, boolean terminal) {
        this(err, quiet, terminal, System::nanoTime);
    }

    ProgressDisplay(PrintWriter err, boolean quiet, boolean terminal, LongSupplier clock) {
        this.err = err;
        this.quiet = quiet;
        this.terminal = terminal;
        this.clock = clock;
        startedAt = clock.getAsLong();
        nextAt = startedAt + (terminal ? INTERVAL_NANOS : LOG_INTERVAL_NANOS);
    }

    /**
     * Returns the progress of a job that consists of steps.
     *
     * @param steps the noun for them, such as {@code seeds}
     * @param before the number of steps that an earlier command has done
     */
    public Progress ofSteps(String steps, long before) {
        doneBefore = before;
        return (done, total) -> show(
                done,
                nanos -> Format.count(done) + " of " + Format.count(total) + " " + steps + detail + speed(done, nanos)
                        + timeLeft(done, total, nanos));
    }

    /**
     * Returns the progress of a job that usually ends before its limit.
     *
     * @param steps the noun for what is counted, such as {@code states}
     */
    public Progress ofSearch(String steps) {
        return (done, limit) -> show(
                done,
                nanos -> Format.count(done) + (limit == Integer.MAX_VALUE ? "" : " of at most " + Format.count(limit))
                        + " " + steps + detail);
    }

    /** Returns the progress of a job as a bar, after words such as {@code reading keys}. */
    public Progress ofBar(String activity) {
        return (done, total) -> show(done, nanos -> {
            int filled = (int) (BAR_WIDTH * done / total);
            return activity + " [" + "#".repeat(filled) + ".".repeat(BAR_WIDTH - filled) + "] " + 100 * done / total
                    + "%" + timeLeft(done, total, nanos);
        });
    }

    /** Returns a stream that shows a bar while it is read, if the file has enough bytes. */
    public InputStream reading(String activity, InputStream file, long size, boolean compressed) {
        if (size < (compressed ? MIN_BYTES_FOR_BAR / 20 : MIN_BYTES_FOR_BAR)) {
            return file;
        }
        Progress progress = ofBar(activity);
        return new FilterInputStream(file) {
            private long done;

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = super.read(bytes, offset, length);
                done = Math.min(size, done + Math.max(0, count));
                progress.report(done, size);
                return count;
            }
        };
    }

    /** Returns the progress of a run, which is shown on a terminal only. */
    public Progress ofRun() {
        nextAt = startedAt + FIRST_OF_RUN_NANOS;
        return !terminal
                ? Progress.NONE
                : (now, duration) -> show(
                        now,
                        nanos -> Durations.brief(now) + " of " + Durations.brief(duration) + " virtual"
                                + timeLeft(now, duration, nanos));
    }

    /** Sets a text that further reports contain, such as the number of failures. */
    public synchronized void setDetail(String text) {
        detail = ", " + text;
    }

    /**
     * Shows that shrinking has reduced something.
     *
     * @param dimension what was reduced
     * @param scenario the smallest scenario so far
     */
    public synchronized void showReduction(String dimension, Scenario scenario) {
        setDetail("last reduced: " + dimension + "; " + Durations.brief(scenario.duration()) + ", "
                + Format.count(scenario.faults().faults().size(), "fault"));
    }

    /** Shows a line, whose text is only made when it is time to show it, from the nanoseconds since the beginning. */
    private synchronized void show(long done, LongFunction<String> line) {
        long now = clock.getAsLong();
        if (done < lastDone) {
            // A run that is repeated begins again.
            startedAt = now;
        }
        lastDone = done;
        if (!quiet && now >= nextAt) {
            nextAt = now + (terminal ? INTERVAL_NANOS : LOG_INTERVAL_NANOS);
            String text = line.apply(now - startedAt);
            err.print(terminal ? ERASE_LINE + text : text + "\n");
            err.flush();
            isLineShown = terminal;
        }
    }

    private double rate(long done, long nanos) {
        return (done - doneBefore) / Math.max(1e-9, nanos / 1e9);
    }

    private String speed(long done, long nanos) {
        long perSecond = Math.round(rate(done, nanos));
        return perSecond == 0 ? "" : ", " + Format.count(perSecond) + "/s";
    }

    private String timeLeft(long done, long total, long nanos) {
        double rate = rate(done, nanos);
        return rate == 0 ? "" : ", " + Format.wallTime((long) ((total - done) / rate * 1e9)) + " left";
    }

    /** Erases the line. */
    public synchronized void end() {
        if (isLineShown) {
            err.print(ERASE_LINE);
            err.flush();
            isLineShown = false;
        }
    }

    @Override
    public void close() {
        end();
    }
}
