package dev.orrery.sim.engine;

import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A queue whose events happen at their due times. Events of the same time happen in the order in which they were scheduled. */
public final class TimeOrder implements EventQueue {
    /** The limit that stops a handler which schedules events in an endless loop. */
    private static final int MAX_PENDING = 1 << 24;

    private final PriorityQueue<Event> events = new PriorityQueue<>();

    @Override
    public void schedule(Event event) {
        if (events.size() == MAX_PENDING) {
            throw new IllegalStateException("too many pending events: the maximum is " + MAX_PENDING);
        }
        events.add(event);
    }

    @Override
    public long earliest() {
        Event first = events.peek();
        return first == null ? Long.MAX_VALUE : first.at();
    }

    @Override
    public @Nullable Event next(long end) {
        return earliest() <= end ? events.peek() : null;
    }

    @Override
    public void take(Event event) {
        events.remove();
    }

    @Override
    public int pending() {
        return events.size();
    }

    @Override
    public void forEachPending(Consumer<Object> visitor) {
        events.stream().sorted().forEachOrdered(event -> visitor.accept(event.payload()));
    }
}
