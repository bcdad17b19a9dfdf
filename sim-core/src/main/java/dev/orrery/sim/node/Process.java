package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic state machine that runs on a node. Each boot creates a new process.
 *
 * <p>A crash loses the fields of a process and keeps the data that was synced to disk. Handlers run one at a time and never block. The
 * effects of a handler may depend only on the process's fields, the handler's arguments and the values that the {@link Host} returns. The
 * same sequence of calls must have the same effects.
 */
// The usual term. Simulated code never uses java.lang.Process, so the two are not confused.
@SuppressWarnings("JavaLangClash")
@API(status = STABLE, since = "0.1.0")
public interface Process {
    /** Called after the node has booted, to recover from disk, set timers and contact peers. */
    void start();

    /**
     * Handles a message.
     *
     * @param from sender
     * @param message the message
     */
    void receive(NodeId from, Message message);

    /**
     * Handles a request, whose sender waits for a response. The default implementation treats it as an ordinary message.
     *
     * @param from sender
     * @param request the request
     * @param reply sends the response, now or later, from any handler of this incarnation; only the first response is used
     */
    default void receive(NodeId from, Message request, Reply reply) {
        receive(from, request);
    }

    /**
     * Called when a message is refused: by a partition with {@code block: reject}, or by a machine whose process has ended. Dropped
     * messages are never reported.
     *
     * @param to the intended receiver
     * @param message the rejected message
     */
    default void refused(NodeId to, Message message) {}

    /**
     * Called when this process is killed but its machine keeps running. Use it to send what the operating system would send on the
     * process's behalf, such as messages that close its connections.
     */
    default void closeSockets() {}

    /**
     * Called after this process has ended, if its machine keeps running. Return true to keep receiving messages on behalf of the operating
     * system, for example to close connections, until the node restarts or the machine fails. The default implementation returns false, so
     * these messages are {@linkplain #refused refused}.
     *
     * @param system sends messages and sets timers for the operating system; this process's own host no longer has any effect
     */
    default boolean remain(Host system) {
        return false;
    }

    /** Called before a clean shutdown. The node syncs all data that is written here. */
    default void stop() {}

    /**
     * Starts a graceful shutdown that takes time. If this method returns true, the process keeps running until it calls {@link Host#exit}.
     * The default implementation returns false, so the process ends immediately after {@link #stop}.
     */
    default boolean beginStop() {
        return false;
    }

    /**
     * Called when this process has ended for any reason: a crash, a stop, {@link Host#exit}, or the end of the run. The process can no
     * longer affect the simulation. Release external resources, such as threads and files, here.
     */
    default void dispose() {}

    /**
     * Describes the current state for human readers, using the terms from the algorithm's paper. Runs that record state call this method
     * after each event, so it must be fast and free of side effects.
     */
    default void describe(StatePanel panel) {}

    /**
     * Handles an operator command, such as {@code transfer-leadership}.
     *
     * @param command the command's name as in the scenario language
     * @param subject node that the command is about, possibly this one
     * @return whether this process recognises the command and acts on it
     */
    default boolean operate(String command, NodeId subject) {
        return false;
    }

    /** Returns whether an operator command has had an effect on this process, even if {@link #operate} has not returned true yet. */
    default boolean hasStarted(String command, NodeId subject) {
        return false;
    }

    /**
     * Returns the reason why this process rejected the latest command of this kind about a node, as a clause such as
     * {@code it is the last server}; null if it did not.
     */
    default @Nullable String refusal(String command, NodeId subject) {
        return null;
    }
}
