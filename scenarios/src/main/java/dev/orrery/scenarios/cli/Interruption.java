package dev.orrery.scenarios.cli;

import dev.orrery.sim.Progress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets a command end in an orderly way when the process is terminated, for example by Ctrl-C: the command can ask whether that
 * has happened, and has some seconds to write its results.
 *
 * <p>The virtual machine then exits with the code of the signal, 130 for Ctrl-C.
 */
final class Interruption implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 10;

    private final CountDownLatch finished = new CountDownLatch(1);
    private final Thread hook = new Thread(this::shutDown, "interruption");
    private volatile boolean requested;

    private Interruption() {}

    /** Starts to watch for termination. */
    static Interruption watch() {
        Interruption interruption = new Interruption();
        Runtime.getRuntime().addShutdownHook(interruption.hook);
        return interruption;
    }

    /** Returns whether the process is being terminated. */
    boolean isRequested() {
        return requested;
    }

    /** Returns a progress that ignores reports, and is cancelled as soon as the process is being terminated. */
    Progress progress() {
        return cancelling(Progress.NONE);
    }

    /** Returns a progress with the same reports that is also cancelled as soon as the process is being terminated. */
    Progress cancelling(Progress progress) {
        return progress.cancelledWhen(this::isRequested);
    }

    private void shutDown() {
        requested = true;
        try {
            if (!finished.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                System.err.println("orrery: timed out waiting for the run to stop");
            }
        } catch (InterruptedException impatient) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reports that all results are written, so that the process can end. */
    @Override
    public void close() {
        finished.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException underWay) {
            // The process is already being terminated, and the hook no longer waits.
            requested = true;
        }
    }
}
