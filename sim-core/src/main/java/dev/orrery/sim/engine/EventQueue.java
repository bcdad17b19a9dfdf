package dev.orrery.sim.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of pending events, ordered by time and then by the sequence of scheduling.
 *
 * <p>It is a 4-ary heap with two longs per entry: the time, and the sequence number with the slot of the event's data in its lower
 * bits. So comparing the second numbers breaks ties. The place of a removed root stays open until the next event is scheduled, which
 * then sinks from there and reuses the slot: most handlers schedule about one event, and this saves them one pass over the heap.
 *
 * <p>The order of four children is nearly random, so the processor would mispredict every second branch on it. The comparison is
 * arithmetic instead, and the rest of the array is filled with entries that come after all others, so that each parent has four
 * children.
 *
 * <p>In many runs most events are scheduled after all pending ones, such as timers of equal length. These go to a {@link SortedRun}
 * beside the heap, which keeps the heap small. In other runs the sorted run stays unused, because the attempt would cost more than
 * it saves.
 *
 * <p>The fields of an event are stored in flat arrays for speed. After {@link #next} the accessors read those of the removed event.
 */
public final class EventQueue {
    private static final int SLOT_BITS = 24;
    private static final int MAX_PENDING = 1 << SLOT_BITS;
    private static final long SLOT_MASK = MAX_PENDING - 1L;
    private static final int FIRST_CAPACITY = 64;
    private static final int NONE = -1;

    /** A time after all events, which fills unused places. */
    static final long AFTER_ALL = Long.MAX_VALUE;

    /** The distance in the sorted run from the removed event to the one that {@link #selectSoon} selects. */
    private static final int AHEAD = 6;

    /** Events in a trial, which decides whether the sorted run is worthwhile. */
    private static final int TRIAL = 1 << 10;

    /** Events from one trial to the next: counting all events would cost more than it saves. */
    private static final int TRIAL_EVERY = 1 << 14;

    /** The sorted run is worthwhile if one event in this many can use it. */
    private static final int WORTH_ONE_IN = 3;

    /** Entry i is at 2i (its time) and 2i + 1 (its sequence and slot); the root is entry 0, its children are 1 to 4. */
    private long[] heap = filled(2 * FIRST_CAPACITY);

    private int size;
    private long scheduled;

    private final SortedRun run = new SortedRun();

    /** Events at this time or later go to the sorted run; {@link #AFTER_ALL} while it is not worthwhile. */
    private long runFrom = AFTER_ALL;

    private long latest;
    private int afterLatest;

    /** Whether the root is the removed event, whose place is open for the next one. */
    private boolean rootOpen;

    /** The slot of the removed event, until the next one reuses it; else {@link #NONE}. */
    private int open = NONE;

    /** The slot of the event selected by {@link #selectSoon}. */
    private int soon;

    private long takenTime;
    private long takenOrder;

    /** The head, identity, tag and number of slot s are at 4s to 4s + 3. */
    private long[] fields = new long[4 * FIRST_CAPACITY];

    /** A free slot keeps its last payload until it is reused. That is soon, since the slot freed last is reused first. */
    private @Nullable Object[] payloads = new @Nullable Object[FIRST_CAPACITY];

    private int[] freeSlots = new int[FIRST_CAPACITY];
    private int freeCount;
    private int usedSlots;

    private static long[] filled(int length) {
        long[] entries = new long[length];
        Arrays.fill(entries, AFTER_ALL);
        return entries;
    }

    /**
     * Schedules an event. The queue does not interpret its fields.
     *
     * @param at virtual time in nanoseconds
     * @param head kind, node and incarnation of the event, packed into one number
     * @param identity distinguishes events with the same head, such as the random key of a message or the generation of a timer
     * @param tag sender and request number of a message; else 0
     * @param number id of a message in the trace; else 0
     * @param payload the message, the timer, or the action to run
     * @throws IllegalStateException when {@value #MAX_PENDING} events are pending
     */
    public void schedule(long at, long head, long identity, long tag, long number, @Nullable Object payload) {
        int slot = open == NONE ? takeSlot() : open;
        open = NONE;
        long order = (scheduled++ << SLOT_BITS) | slot;
        if (at >= runFrom) {
            run.add(at, order);
            runFrom = at;
        } else if (rootOpen) {
            rootOpen = false;
            sink(at, order);
        } else {
            rise(size++, at, order);
        }
        if ((scheduled & (TRIAL_EVERY - 1)) < TRIAL) {
            tryOut(at);
        }
        int field = slot << 2;
        fields[field] = head;
        fields[field + 1] = identity;
        fields[field + 2] = tag;
        fields[field + 3] = number;
        payloads[slot] = payload;
    }

    /** Counts the events that could use the sorted run, whether or not they do. */
    private void tryOut(long at) {
        if (at >= latest) {
            latest = at;
            afterLatest++;
        }
        if ((scheduled & (TRIAL - 1)) == TRIAL - 1) {
            runFrom = afterLatest * WORTH_ONE_IN >= TRIAL ? run.last() : AFTER_ALL;
            afterLatest = 0;
        }
    }

    /**
     * Removes the earliest event. The accessors return its fields until the next call that schedules, removes or inspects events.
     *
     * @return false if the queue is empty
     */
    public boolean next() {
        settle();
        if (before(run.time(), run.order(), heap[0], heap[1]) != 0) {
            takenTime = run.time();
            takenOrder = run.order();
            run.remove();
        } else if (size == 0) {
            return false;
        } else {
            takenTime = heap[0];
            takenOrder = heap[1];
            rootOpen = true;
        }
        open = (int) (takenOrder & SLOT_MASK);
        return true;
    }

    /**
     * Selects an event that comes soon after the one just removed: usually the next one, unless handlers schedule earlier ones. It stays in
     * the queue; {@link #soonHead} and {@link #soonPayload} return its fields.
     *
     * @return false if there is none, or it is not known at once
     */
    boolean selectSoon() {
        long order = rootOpen ? leastChildOfRoot() : run.orderAhead(AHEAD);
        soon = (int) (order & SLOT_MASK);
        return order != AFTER_ALL;
    }

    private long leastChildOfRoot() {
        long[] entries = heap;
        long odd = before(entries[4], entries[5], entries[2], entries[3]);
        long oddRight = before(entries[8], entries[9], entries[6], entries[7]);
        long leftAt = choose(odd, entries[4], entries[2]);
        long leftOrder = choose(odd, entries[5], entries[3]);
        long rightAt = choose(oddRight, entries[8], entries[6]);
        long rightOrder = choose(oddRight, entries[9], entries[7]);
        return choose(before(rightAt, rightOrder, leftAt, leftOrder), rightOrder, leftOrder);
    }

    /** Returns the head of the event selected by {@link #selectSoon}. */
    long soonHead() {
        return fields[soon << 2];
    }

    /** Returns the payload of the event selected by {@link #selectSoon}. */
    @Nullable
    Object soonPayload() {
        return payloads[soon];
    }

    /** Returns the time of the earliest pending event; {@code Long.MAX_VALUE} if there is none. */
    public long nextTime() {
        settle();
        return Math.min(heap[0], run.time());
    }

    /** Returns the number of pending events. */
    public int pending() {
        return (rootOpen ? size - 1 : size) + run.size();
    }

    /** Visits the payloads of all pending events, earliest first. */
    public void forEachPending(Consumer<Object> visitor) {
        settle();
        List<long[]> entries = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            entries.add(new long[] {heap[2 * i], heap[2 * i + 1]});
        }
        run.forEach((at, order) -> entries.add(new long[] {at, order}));
        entries.sort(Comparator.<long[]>comparingLong(entry -> entry[0]).thenComparingLong(entry -> entry[1]));
        for (long[] entry : entries) {
            Object payload = payloads[(int) (entry[1] & SLOT_MASK)];
            if (payload != null) {
                visitor.accept(payload);
            }
        }
    }

    /** Returns the time of the removed event, in virtual nanoseconds. */
    public long time() {
        return takenTime;
    }

    /** Returns the ordinal of the removed event among all scheduled events, from 0. */
    public long sequence() {
        return takenOrder >>> SLOT_BITS;
    }

    /** Returns the head of the removed event. */
    public long head() {
        return fields[open << 2];
    }

    /** Returns the identity of the removed event. */
    public long identity() {
        return fields[(open << 2) + 1];
    }

    /** Returns the tag of the removed event. */
    public long tag() {
        return fields[(open << 2) + 2];
    }

    /** Returns the number of the removed event. */
    public long number() {
        return fields[(open << 2) + 3];
    }

    /** Returns the payload of the removed event. */
    public @Nullable Object payload() {
        return payloads[open];
    }

    private int takeSlot() {
        if (freeCount > 0) {
            return freeSlots[--freeCount];
        }
        if (usedSlots == MAX_PENDING) {
            throw new IllegalStateException("too many pending events: the maximum is " + MAX_PENDING);
        }
        if (usedSlots == payloads.length) {
            payloads = Arrays.copyOf(payloads, 2 * usedSlots);
            fields = Arrays.copyOf(fields, 8 * usedSlots);
            freeSlots = Arrays.copyOf(freeSlots, 2 * usedSlots);
        }
        return usedSlots++;
    }

    /** Fills the open place of the removed event, if no new event has used it. */
    private void settle() {
        if (open != NONE) {
            freeSlots[freeCount++] = open;
            open = NONE;
        }
        if (rootOpen) {
            rootOpen = false;
            int last = 2 * --size;
            long at = heap[last];
            long order = heap[last + 1];
            heap[last] = AFTER_ALL;
            heap[last + 1] = AFTER_ALL;
            if (size > 0) {
                sink(at, order);
            }
        }
    }

    /** Inserts an entry at an index or above. Places are indices of the array, with two per entry. */
    private void rise(int index, long at, long order) {
        // The four children of the last parent must be inside the array.
        if (2 * (index + 4) > heap.length) {
            int length = heap.length;
            heap = Arrays.copyOf(heap, 2 * length);
            Arrays.fill(heap, length, 2 * length, AFTER_ALL);
        }
        long[] entries = heap;
        int place = 2 * index;
        while (place > 0) {
            int parent = ((place - 2) >> 3) << 1;
            if (before(at, order, entries[parent], entries[parent + 1]) == 0) {
                break;
            }
            entries[place] = entries[parent];
            entries[place + 1] = entries[parent + 1];
            place = parent;
        }
        entries[place] = at;
        entries[place + 1] = order;
    }

    /** Inserts an entry at the root or below. */
    private void sink(long at, long order) {
        long[] entries = heap;
        int end = 2 * size;
        int place = 0;
        int child = 2;
        while (child < end) {
            long at0 = entries[child];
            long order0 = entries[child + 1];
            long at1 = entries[child + 2];
            long order1 = entries[child + 3];
            long at2 = entries[child + 4];
            long order2 = entries[child + 5];
            long at3 = entries[child + 6];
            long order3 = entries[child + 7];
            // Find the earlier of the first two children, the earlier of the other two, and the earlier of these.
            long odd = before(at1, order1, at0, order0);
            long leftAt = choose(odd, at1, at0);
            long leftOrder = choose(odd, order1, order0);
            long oddRight = before(at3, order3, at2, order2);
            long rightAt = choose(oddRight, at3, at2);
            long rightOrder = choose(oddRight, order3, order2);
            long right = before(rightAt, rightOrder, leftAt, leftOrder);
            long leastAt = choose(right, rightAt, leftAt);
            long leastOrder = choose(right, rightOrder, leftOrder);
            if (before(at, order, leastAt, leastOrder) != 0) {
                break;
            }
            entries[place] = leastAt;
            entries[place + 1] = leastOrder;
            place = child + (int) choose(right, 4 + (2 & oddRight), 2 & odd);
            child = 4 * place + 2;
        }
        entries[place] = at;
        entries[place + 1] = order;
    }

    /** Returns all ones if the first entry comes before the second, else 0. The numbers are never negative, so nothing overflows. */
    private static long before(long at, long order, long otherAt, long otherOrder) {
        return (at - otherAt - ((order - otherOrder) >>> 63)) >> 63;
    }

    /** Returns the first value if the bits are all ones, the other if they are all 0. */
    private static long choose(long bits, long value, long other) {
        return other ^ ((value ^ other) & bits);
    }

    /** Returns the sequence number that the next scheduled event gets. */
    long nextSequence() {
        return scheduled;
    }
}
