package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A property that must hold at every moment of a run. It can inspect the processes of the nodes. One object checks one run and may
 * keep state.
 *
 * <p>The checking methods return a violation in plain words, with the nodes and the conflicting values, or null if the property
 * holds.
 */
@API(status = STABLE, since = "0.1.0")
public interface Invariant {

    /** The value of {@link #parts} for an invariant that is checked after each event. */
    int ALL_PARTS = -1;

    /** The name that scenarios and results use, in lower case with hyphens. */
    String name();

    /** Whether the invariant applies to nodes with this process; it is not called for others. The answer must not change. */
    default boolean concerns(Process process) {
        return true;
    }

    /**
     * The parts of the state of a {@link TrackedProcess} that the invariant depends on, one bit each. {@link #afterEvent} is not called after
     * an event that changed none of them. By default it is called after each event, whatever has changed.
     */
    default int parts() {
        return ALL_PARTS;
    }

    /** Called when a node starts a new process, before this handles its first event. */
    default void booted(NodeId node, Process process) {}

    /**
     * Checks a process for the last time before it crashes. The crash may interrupt a handler: some of its messages have been
     * sent, {@link #afterEvent} was not called for that event, and other nodes may act on them. Check only the state that the process
     * has announced to other nodes, since the rest may be incomplete. Not called in an exploration, in which crashes come between
     * handlers.
     */
    default @Nullable String ending(NodeId node, Process process) {
        return null;
    }

    /** Called when a node has crashed and the state in the fields of its process is lost. */
    default void crashed(NodeId node) {}

    /**
     * Called when the faults of a run are healed. A property that the system only reaches after a while can be checked from then on.
     *
     * @param nodes the healed servers
     * @param withinNanos the time that the system may take, in nanoseconds
     */
    default void healed(List<NodeId> nodes, long withinNanos) {}

    /** Checks a node after each event that it handled, unless {@link #parts} excludes it. Called very often, so it must be fast. */
    default @Nullable String afterEvent(NodeId node, Process process) {
        return null;
    }

    /** Calls {@link #afterEvent}, under its former name. Override either method. To delegate to another invariant, call this one. */
    default @Nullable String touched(NodeId node, Process process) {
        return afterEvent(node, process);
    }

    /** Checks what is too expensive after each event. Called at intervals of many events, and at the end of the run. */
    default @Nullable String fullCheck() {
        return null;
    }

    /** Calls {@link #fullCheck}, under its former name. Override either method. To delegate to another invariant, call this one. */
    default @Nullable String swept() {
        return fullCheck();
    }

    /** Checks the end of the run, in place of {@link #fullCheck}. It may include even more expensive checks. */
    default @Nullable String ended() {
        return swept();
    }

    /**
     * The number of cases checked so far, in plain words. Empty if the invariant does not count.
     */
    default String evidence() {
        return "";
    }

    /**
     * Returns why the run has not tested the property, for example {@code "no server restarted"}, or null if it has. Called at the end of a
     * run without a violation. An invariant that gives a reason is shown as not exercised instead of passed, and does not fail the run.
     */
    default @Nullable String notExercised() {
        return null;
    }
}
