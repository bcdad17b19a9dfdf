package dev.orrery.sim.engine;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The pending events, and the order in which they happen. That is {@link TimeOrder}, unless a scheduler delays events to find bugs. */
public interface EventQueue {
    /** Adds an event. */
    void schedule(Event event);

    /** Returns the due time of the earliest pending event; {@code Long.MAX_VALUE} if there is none. */
    long earliest();

    /**
     * Returns the event that happens next, without removing it. Only {@link #take} and {@link #schedule} change the result.
     *
     * @param end latest due time, in virtual nanoseconds
     * @return null if nothing is pending that is due by then
     */
    @Nullable
    Event next(long end);

    /** Removes the event that {@link #next} returned, which happens now. Events scheduled from now on were caused by it. */
    void take(Event event);

    /** Ends the current event: events scheduled from now on were caused from outside. */
    default void outside() {}

    /** Returns the number of pending events. */
    int pending();

    /** Visits the payloads of all pending events, earliest first. */
    void forEachPending(Consumer<Object> visitor);
}
