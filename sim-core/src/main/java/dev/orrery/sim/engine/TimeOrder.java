package dev.orrery.sim.engine;

import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A queue whose events happen at their due times. Events of the same time happen in the order in which they were scheduled. */
public final class TimeOrder implements EventQueue {
    /** The limit that stops a handler which schedules events in an endless loop. */
    private static final int MAX_PENDING = 1 << 24;

    /** A binary heap: the event at {@code i} is earlier than the events at {@code 2i + 1} and {@code 2i + 2}. With a PriorityQueue, a Raft sweep is about 3% slower. */
    private Event[] heap = new Event[64];

    private int size;

    @Override
    public void schedule(Event event) {
        if (size == MAX_PENDING) {
            throw new IllegalStateException("too many pending events: the maximum is " + MAX_PENDING);
        } else if (size == heap.length) {
            heap = Arrays.copyOf(heap, 2 * size);
        }
        int hole = size++;
        while (hole > 0 && isEarlier(event, heap[(hole - 1) >> 1])) {
            heap[hole] = heap[(hole - 1) >> 1];
            hole = (hole - 1) >> 1;
        }
        heap[hole] = event;
    }

    @Override
    public long earliest() {
        return size == 0 ? Long.MAX_VALUE : heap[0].at();
    }

    @Override
    public @Nullable Event next(long end) {
        return earliest() <= end ? heap[0] : null;
    }

    @Override
    public void take(Event event) {
        Event last = heap[--size];
        int hole = 0;
        for (int child = 1; child < size; child = 2 * hole + 1) {
            if (child + 1 < size && isEarlier(heap[child + 1], heap[child])) {
                child++;
            }
            if (isEarlier(last, heap[child])) {
                break;
            }
            heap[hole] = heap[child];
            hole = child;
        }
        heap[hole] = last;
        heap[size] = null;
    }

    private static boolean isEarlier(Event one, Event other) {
        return one.at() < other.at() || (one.at() == other.at() && one.sequence() < other.sequence());
    }

    @Override
    public int pending() {
        return size;
    }

    @Override
    public void forEachPending(Consumer<Object> visitor) {
        Arrays.stream(heap, 0, size).sorted().forEachOrdered(event -> visitor.accept(event.payload()));
    }
}
