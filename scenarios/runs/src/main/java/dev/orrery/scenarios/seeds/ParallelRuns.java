package dev.orrery.scenarios.seeds;

import dev.orrery.sim.Progress;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs on several threads, such as those of a sweep. They have numbers from 0, and begin in their order.
 *
 * <pre>{@code
 * ParallelRuns runs = new ParallelRuns(0, 1000, (number, untilUnwanted) -> simulate(new Seed(number)), progress);
 * runs.execute(cores, Long.MAX_VALUE, () -> {});
 * }</pre>
 */
public final class ParallelRuns {
    /** The time between two reports in milliseconds. */
    public static final long REPORT_MILLIS = 50;

    private static final long SAVE_NANOS = 2_000_000_000L;

    /** The minimum time between the ends of two savings, as a multiple of the time that the last one took. */
    private static final long SAVE_FACTOR = 20;

    private final long count;
    private final Run run;
    private final Progress progress;
    private final CountDownLatch over = new CountDownLatch(1);
    private final TreeSet<Long> running = new TreeSet<>();
    private long next;
    private @Nullable Ending ending;
    private @Nullable Throwable broken;

    /** The number of the last run that is wanted. */
    private volatile long last;

    /** One of the runs. */
    @FunctionalInterface
    public interface Run {
        /**
         * Executes the run.
         *
         * @param untilUnwanted cancelled as soon as the result is no longer wanted
         */
        void execute(long number, Progress untilUnwanted);
    }

    /** A receiver of the state, called from time to time and at the end, on the thread that waits for the runs. */
    @FunctionalInterface
    public interface Saver<E extends Exception> {
        /** Saves the state. */
        void save() throws E;
    }

    /**
     * Creates the runs.
     *
     * @param first the number of the first run; earlier ones are done
     * @param count the number of all runs, including earlier ones
     * @param progress receives the number of runs that have ended, on the thread that waits for them
     */
    public ParallelRuns(long first, long count, Run run, Progress progress) {
        this.next = first;
        this.count = count;
        this.last = count - 1;
        this.run = run;
        this.progress = progress;
        checkEnd();
    }

    /**
     * Executes the runs on new threads, at most one for each run, and returns when no further result is wanted.
     *
     * @param nanos the time limit in nanoseconds
     */
    public <E extends Exception> void execute(int threads, long nanos, Saver<E> saver) throws E {
        for (long i = Math.min(threads, count - next); i > 0; i--) {
            Thread thread = new Thread(this::work, "runs-" + i);
            thread.setDaemon(true);
            thread.start();
        }
        await(nanos, saver);
    }

    /** Executes runs on this thread while there are any. */
    public void work() {
        for (long number = take(); number >= 0; number = take()) {
            long current = number;
            try {
                run.execute(current, Progress.NONE.cancelledWhen(() -> !isWanted(current)));
            } catch (RuntimeException | Error thrown) {
                fail(thrown);
            }
            finish(current);
        }
    }

    /** Waits until no further result is wanted. Runs that are no longer wanted may still be ending then. */
    public <E extends Exception> void await(long nanos, Saver<E> saver) throws E {
        long began = System.nanoTime();
        long saveAfter = SAVE_NANOS;
        try {
            while (!over.await(REPORT_MILLIS, TimeUnit.MILLISECONDS)) {
                long passed = System.nanoTime() - began;
                if (progress.isCancelled() || passed > nanos) {
                    end(progress.isCancelled() ? Ending.INTERRUPTED : Ending.TIME_LIMIT);
                }
                report();
                if (passed > saveAfter) {
                    saver.save();
                    long saved = System.nanoTime() - began;
                    saveAfter = saved + Math.max(SAVE_NANOS, SAVE_FACTOR * (saved - passed));
                }
            }
        } catch (InterruptedException impatient) {
            Thread.currentThread().interrupt();
        } finally {
            end(Ending.INTERRUPTED);
        }
        report();
        rethrow();
        saver.save();
    }

    private void report() {
        long done;
        synchronized (this) {
            done = next - running.size();
        }
        progress.report(done, count);
    }

    /** Makes the results of all runs after a number unwanted. */
    public synchronized void stopAfter(long number) {
        last = Math.min(last, number);
        checkEnd();
    }

    /** Returns whether the result of a run is wanted. */
    public boolean isWanted(long number) {
        if (progress.isCancelled()) {
            end(Ending.INTERRUPTED);
        }
        return number <= last;
    }

    /** Returns the reason why the runs ended; {@link Ending#INTERRUPTED} before they have. */
    public synchronized Ending ending() {
        if (ending != null || over.getCount() > 0) {
            return ending == null ? Ending.INTERRUPTED : ending;
        }
        return last < count - 1 ? Ending.FIRST_FAILURE : Ending.COMPLETE;
    }

    private synchronized void end(Ending why) {
        if (over.getCount() > 0) {
            ending = why;
            stopAfter(-1);
        }
    }

    /** Returns the number of the next run; negative if there is none. */
    private synchronized long take() {
        if (isWanted(next)) {
            running.add(next);
            return next++;
        }
        checkEnd();
        return -1;
    }

    private synchronized void finish(long number) {
        running.remove(number);
        checkEnd();
    }

    private void checkEnd() {
        if (next > last && (running.isEmpty() || running.first() > last)) {
            over.countDown();
        }
    }

    private synchronized void fail(Throwable thrown) {
        broken = broken == null ? thrown : broken;
        end(Ending.INTERRUPTED);
    }

    private synchronized void rethrow() {
        if (broken instanceof RuntimeException exception) {
            throw exception;
        }
        if (broken instanceof Error error) {
            throw error;
        }
    }
}
