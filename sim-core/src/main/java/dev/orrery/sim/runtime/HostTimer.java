package dev.orrery.sim.runtime;

import dev.orrery.sim.latency.CriticalPaths;
import dev.orrery.sim.latency.LatencyPart;
import dev.orrery.sim.latency.Step;
import dev.orrery.sim.node.Timer;
import org.jspecify.annotations.Nullable;

/**
 * A timer with at most one valid event in the queue.
 *
 * <p>Postponing it, as a heartbeat postpones an election timer, only changes the deadline: its event comes too early and is
 * scheduled again. Setting it to an earlier time schedules a new event of the next generation, which makes the old one invalid.
 */
final class HostTimer implements Timer {
    private static final long NEVER = Long.MAX_VALUE;

    final String name;
    private final Incarnation incarnation;
    private final Runnable action;

    /** The virtual time in nanoseconds at which it fires; {@link #NEVER} if it is not set, or set to the end of time. */
    private long deadline = NEVER;
    /** The virtual time in nanoseconds of its valid event; {@link #NEVER} if it has none. */
    private long eventAt = NEVER;

    private int generation;
    /** Remaining nanoseconds by the node's own clock, stored while that clock changes its rate. */
    private long remaining;

    /** Id of the trace event of its last setting; 0 without a trace. */
    private long setting;

    /** The step that set it last; null if causes are not recorded. */
    private @Nullable Step cause;

    /** The number of times that it was set, counted up to 2. */
    private byte settings;

    HostTimer(Incarnation incarnation, String name, Runnable action) {
        this.incarnation = incarnation;
        this.name = name;
        this.action = action;
    }

    @Override
    public void set(long delayNanos) {
        if (delayNanos < 0) {
            throw new IllegalArgumentException(
                    "delay of timer " + name + " must not be negative, but is " + delayNanos + " ns");
        }
        deadline = incarnation.deadlineAfter(delayNanos);
        setting = incarnation.traceSetting(name, deadline);
        cause = incarnation.cause();
        settings = settings == 0 ? (byte) 1 : 2;
        if (deadline < eventAt) {
            generation++;
            scheduleEvent();
        }
    }

    @Override
    public void cancel() {
        deadline = NEVER;
    }

    @Override
    public boolean isSet() {
        return deadline != NEVER;
    }

    boolean firesBefore(long time) {
        return deadline < time;
    }

    /** Starts the step of an event of this timer in the causal chain that set it. */
    void startStep(CriticalPaths paths) {
        int node = incarnation.node.index;
        if (settings > 1) {
            paths.enterPeriodic(cause, node);
        } else {
            boolean isTimeout = action instanceof PendingRequests.PendingRequest;
            paths.enter(cause, isTimeout ? LatencyPart.RETRIES : LatencyPart.TIMERS, node);
        }
    }

    /** Runs the action of a timer that is due. */
    void fire() {
        deadline = NEVER;
        incarnation.traceFiring(name, setting);
        action.run();
    }

    /** Returns whether the timer fires now. Schedules an event that came too early again. */
    boolean isDue(int eventGeneration, long now) {
        if (eventGeneration != generation) {
            return false;
        }
        eventAt = NEVER;
        if (deadline > now) {
            if (deadline != NEVER) {
                scheduleEvent();
            }
            return false;
        }
        return true;
    }

    boolean isOf(Node node) {
        return incarnation.node == node;
    }

    /** Stores the remaining local time, before the node's clocks change their rate. */
    void beforeDrift() {
        remaining = deadline == NEVER ? NEVER : incarnation.localUntil(deadline);
    }

    /** Computes the deadline for the new rate of the clocks. An overdue timer stays as it is. */
    void afterDrift() {
        if (remaining != NEVER && remaining > 0) {
            deadline = incarnation.deadlineAfter(remaining);
            if (deadline < eventAt) {
                generation++;
                scheduleEvent();
            }
        }
    }

    /** Moves the deadline to now, if the timer is set to a later time. */
    void expire(long now) {
        if (deadline != NEVER && deadline > now) {
            deadline = now;
            generation++;
            scheduleEvent();
        }
    }

    private void scheduleEvent() {
        eventAt = deadline;
        incarnation.scheduleTimer(this, deadline, generation);
    }
}
