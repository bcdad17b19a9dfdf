package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.output.Draft;
import dev.orrery.sim.Progress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets a command end in an orderly way when the process is terminated, for example by Ctrl-C: the command can ask whether that
 * has happened, and has some seconds to write its results.
 *
 * <p>The virtual machine then exits with the code of the signal, 130 for Ctrl-C.
 */
public final class Interruption implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 10;

    private static final Set<Interruption> WATCHING = ConcurrentHashMap.newKeySet();
    private static volatile boolean requested;

    private final CountDownLatch finished = new CountDownLatch(1);

    private Interruption() {}

    /** Makes the end of the process wait for the commands that watch for it, and then delete unfinished output. */
    static void install() {
        Runtime.getRuntime().addShutdownHook(new Thread(Interruption::shutDown, "interruption"));
    }

    /** Starts to watch for termination. Call this before printing a heading, because a user may interrupt as soon as it appears. */
    public static Interruption watch() {
        Interruption interruption = new Interruption();
        WATCHING.add(interruption);
        return interruption;
    }

    /** Returns whether the process is being terminated. */
    public boolean isRequested() {
        return requested;
    }

    /** Returns a progress that ignores reports, and is cancelled as soon as the process is being terminated. */
    Progress progress() {
        return cancelling(Progress.NONE);
    }

    /** Returns a progress with the same reports that is also cancelled as soon as the process is being terminated. */
    public Progress cancelling(Progress progress) {
        return progress.cancelledWhen(this::isRequested);
    }

    private static void shutDown() {
        requested = true;
        try {
            for (Interruption command : WATCHING) {
                if (!command.finished.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    System.err.println("orrery: timed out waiting for the run to stop");
                }
            }
            Draft.shutDown();
        } catch (InterruptedException impatient) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reports that all results are written, so that the process can end. */
    @Override
    public void close() {
        finished.countDown();
        WATCHING.remove(this);
    }
}
