package dev.orrery.sim.history;

import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Records the operations of one client, one at a time, and gives it a new process number after each unknown outcome.
 *
 * <p>As in Jepsen, the client's first process has the client's own number, and each later one the previous number plus the number of
 * clients: of 8 clients, client 3 is process 3, then 11, then 19. So no two clients ever share a process number.
 */
public final class ClientRecorder {
    private static final int NONE = -1;

    private final History history;
    private final String client;
    private final IntUnaryOperator nextProcess;
    private int process;
    private int open = NONE;

    /**
     * Creates the recorder of a client.
     *
     * @param client the client's name, such as {@code c3}
     * @param number the client's number, from 0 to {@code clients} - 1, or an {@link IllegalArgumentException}
     * @param clients the number of clients in the run
     */
    public ClientRecorder(History history, String client, int number, int clients) {
        this(history, client, number, process -> process + clients);
        if (number < 0 || number >= clients) {
            throw new IllegalArgumentException("client " + number + " is not one of " + clients);
        }
    }

    /** Creates a recorder whose process numbers come from a function of the previous number, for a run that adds clients. */
    public ClientRecorder(History history, String client, int process, IntUnaryOperator nextProcess) {
        this.history = history;
        this.client = client;
        this.nextProcess = nextProcess;
        this.process = process;
    }

    /** Returns whether an operation has been invoked and has not completed. */
    public boolean isOpen() {
        return open != NONE;
    }

    /** Returns the index of the open operation in the history; throws {@link IllegalStateException} if none is open. */
    public int open() {
        return requireOpen();
    }

    /**
     * Appends an invocation; an {@link IllegalStateException} while another operation is open.
     *
     * @param intendedAt the virtual time at which the client intended to invoke the operation, in nanoseconds; at most {@code at}
     * @param at the virtual time of the invocation, in nanoseconds
     * @return the operation's index in the history
     */
    public int invoke(String f, @Nullable Object key, @Nullable Object value, long intendedAt, long at) {
        return invoke(f, key, value, intendedAt, at, 0);
    }

    /** As {@link #invoke(String, Object, Object, long, long)}, with the time for which the client works, in nanoseconds. */
    public int invoke(
            String f, @Nullable Object key, @Nullable Object value, long intendedAt, long at, long workNanos) {
        if (isOpen()) {
            throw new IllegalStateException(client + " still has operation " + open + " open");
        }
        open = history.invoke(process, client, f, key, value, intendedAt, at, workNanos);
        return open;
    }

    /** Records that the open operation took effect and returned this answer; throws {@link IllegalStateException} if none is open. */
    public void ok(@Nullable Object answer, long at) {
        history.ok(requireOpen(), answer, at);
        open = NONE;
    }

    /** Records that the open operation had no effect and never will; throws {@link IllegalStateException} if none is open. */
    public void fail(String why, long at) {
        history.fail(requireOpen(), why, at);
        open = NONE;
    }

    /** Records that the outcome of the open operation is unknown; throws {@link IllegalStateException} if none is open. */
    public void info(String why, long at) {
        history.info(requireOpen(), why, at);
        open = NONE;
        process = nextProcess.applyAsInt(process);
    }

    private int requireOpen() {
        if (!isOpen()) {
            throw new IllegalStateException(client + " has no operation open");
        }
        return open;
    }
}
