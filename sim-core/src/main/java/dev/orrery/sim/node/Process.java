package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic state machine that runs on a node. Each boot creates a new one.
 *
 * <p>A crash loses the fields of a process and keeps the data that was synced to disk. Handlers run one at a time and never block. The
 * effects of a handler may depend only on the process's fields, the handler's arguments and the results of the {@link Host}: the same
 * sequence of calls must have the same effects.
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
     * Handles a request, whose sender waits for an answer. The default treats it as an ordinary message.
     *
     * @param from sender
     * @param request the request
     * @param reply sends the answer, now or later, from any handler of this incarnation; only the first answer counts
     */
    default void receive(NodeId from, Message request, Reply reply) {
        receive(from, request);
    }

    /**
     * Called when a link refused a message at once (a partition with {@code block: reject}). A message that is dropped is never reported.
     *
     * @param to receiver that it did not reach
     * @param message the refused message
     */
    default void refused(NodeId to, Message message) {}

    /**
     * Called when this process is killed, but its machine goes on. What it sends here is what the operating system sends for it, such as the ends of
     * its connections.
     */
    default void closeSockets() {}

    /**
     * Called after this process has ended, if its machine goes on. If it returns true, it receives messages as the operating system would, such as
     * to refuse connections, until the node boots again or the machine fails. By default it returns false, and they are lost.
     *
     * @param system sends messages and sets timers for the operating system; the host of this process no longer does anything
     */
    default boolean remain(Host system) {
        return false;
    }

    /** Called before a clean shutdown. The node syncs all data that is written here. */
    default void stop() {}

    /**
     * Begins a clean shutdown that takes time, and returns true. The process then goes on until it calls {@link Host#exit}. By default it returns
     * false, and the process ends at once, after {@link #stop}.
     */
    default boolean beginStop() {
        return false;
    }

    /**
     * Called when this process is over, however it ended: by a crash, a stop, an {@link Host#exit}, or the end of the run. It can no longer do
     * anything in the simulation. This is the place to release what it holds outside, such as threads and files.
     */
    default void dispose() {}

    /**
     * Shows the present state to people, with the terms of the algorithm's paper. Called after each event in runs that record state, so it
     * must be fast and must not change anything.
     */
    default void describe(StatePanel panel) {}

    /**
     * Handles an operator's command, such as {@code transfer-leadership}.
     *
     * @param command the command's name as in the scenario language
     * @param subject node that the command is about, possibly this one
     * @return whether this process knows the command and acts on it
     */
    default boolean operate(String command, NodeId subject) {
        return false;
    }

    /**
     * Returns the reason why this process refused the latest command of this kind about a node, as a clause such as
     * {@code it is the last server}; null if it did not.
     */
    default @Nullable String refusal(String command, NodeId subject) {
        return null;
    }
}
