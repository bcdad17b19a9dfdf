package dev.orrery.programs;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.programs.rewrite.ProgramLoader;
import dev.orrery.programs.rewrite.Values;
import dev.orrery.sim.time.Durations;
import java.io.Serializable;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Code of a test that runs in a node, and its result.
 *
 * @param <T> the type of the result
 * @param <E> the checked exception that the code can throw
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class Pending<T, E extends Throwable> {
    /** Longer than a connect on Linux takes to time out. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final int MAX_LOGGED_LENGTH = 100;

    private final Sim sim;
    private final Node node;
    private final ProgramProcess process;
    private final Serializable code;
    private final long createdAt;
    private @Nullable Thread thread;
    private @Nullable Object result;
    private @Nullable Throwable thrown;
    private boolean hasEnded;
    private boolean isRetrieved;

    Pending(Sim sim, Node node, ProgramProcess process, Serializable code) {
        this.sim = sim;
        this.node = node;
        this.process = process;
        this.code = code;
        createdAt = sim.nanos();
    }

    /** Runs the code on the current thread of the node, and returns what it threw. */
    @Nullable
    Throwable execute() {
        thread = Thread.currentThread();
        try {
            ProgramLoader loader = process.loaderFor(code.getClass().getClassLoader());
            thread.setContextClassLoader(loader.context());
            // Copied immediately, because other threads of the node may change the result later.
            result = Values.copy(
                    loader.here(code).invokeWithArguments(), code.getClass().getClassLoader());
        } catch (Throwable failure) {
            thrown = forTest(failure);
        }
        hasEnded = true;
        return thrown;
    }

    private Throwable forTest(Throwable failure) {
        try {
            return Values.copy(failure, code.getClass().getClassLoader()) instanceof Throwable copy ? copy : failure;
        } catch (IllegalArgumentException notSerializable) {
            return failure;
        }
    }

    /** Returns whether the code has returned or thrown, or its process has ended. */
    public boolean isDone() {
        sim.poll();
        return isOver();
    }

    boolean isOver() {
        return hasEnded || node.process() != process;
    }

    /** Waits for at most five minutes of virtual time. Otherwise this is the same as {@link #get(Duration)}. */
    public T get() throws E {
        return get(TIMEOUT);
    }

    /**
     * Runs the simulation until the code has ended, and returns its result or throws its exception.
     *
     * @throws NodeDownException if the node's process ends first
     * @throws AssertionError if the code is still running after the timeout
     */
    @SuppressWarnings({"unchecked", "NullAway"}) // The result is null only if the code returns null.
    public T get(Duration timeout) throws E {
        long start = sim.nanos();
        if (!sim.runFor(timeout, this::isOver)) {
            throw new AssertionError("the call on " + node + " did not return within "
                    + Durations.brief(sim.nanos() - start) + whereItWaits());
        }
        if (!hasEnded) {
            throw new NodeDownException(node + " went down during the call");
        }
        isRetrieved = true;
        if (thrown != null) {
            thrown.setStackTrace(Stream.concat(ofUser(thrown.getStackTrace()), ofUser(new Throwable().getStackTrace()))
                    .toArray(StackTraceElement[]::new));
            if (thrown instanceof Error error) {
                throw error;
            }
            throw (E) thrown;
        }
        return (T) result;
    }

    /** Fails the test if it has ended before the code could start. */
    void requireStarted() {
        if (thread == null && sim.nanos() == createdAt && !isOver()) {
            throw new AssertionError(
                    "the test ended before its code on " + node + " could run: call get(), or let virtual time pass");
        }
    }

    /** Fails the test if the code threw an exception that the test has not seen. */
    void requireRetrieved() {
        if (thrown != null && !isRetrieved) {
            AssertionError unseen = new AssertionError(
                    "code that the test started on " + node + " threw " + thrown
                            + ". If you expect that, catch it in that code, or call get()",
                    thrown);
            unseen.setStackTrace(thrown.getStackTrace());
            throw unseen;
        }
    }

    /** Describes the outcome for the merged log. */
    String outcome() {
        String text = !hasEnded
                ? "did not return"
                : thrown != null ? "threw " + thrown : result == null ? "returned" : "returned " + result;
        return text.length() > MAX_LOGGED_LENGTH ? text.substring(0, MAX_LOGGED_LENGTH) + "…" : text;
    }

    private String whereItWaits() {
        if (sim.stage.simulation().isPaused(node.id)) {
            return ", because the node is paused";
        }
        return thread == null
                ? ""
                : ofUser(process.machine.stack(thread))
                        .filter(frame -> frame.getModuleName() == null)
                        .findFirst()
                        .map(frame -> ": it waits at " + frame)
                        .orElse("");
    }

    /** Returns the frames that are not part of Orrery's way into a node. */
    static Stream<StackTraceElement> ofUser(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(frame -> !frame.getClassName().matches("(dev\\.orrery\\.programs|java\\.lang\\.invoke)\\..*"));
    }
}
