package dev.orrery.algorithms.raft;

import static dev.orrery.algorithms.Assertions.holds;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One server's log in memory, without the entries that were discarded because a snapshot includes them (§7). {@link
 * PersistentState} makes it durable.
 */
public final class RaftLog implements LogView {
    private static final int MIN_CAPACITY = 64;

    private @Nullable Entry[] entries = new @Nullable Entry[MIN_CAPACITY];
    private int size;
    /** The index of the last discarded entry. */
    private long discardedIndex;

    private long discardedTerm;
    private long truncations;
    private long truncatedTo;
    /** The indices of the entries with a configuration, in order. There are few, usually none. */
    private final ArrayDeque<Long> configurations = new ArrayDeque<>();

    @Override
    public long firstIndex() {
        return discardedIndex + 1;
    }

    @Override
    public long lastIndex() {
        return discardedIndex + size;
    }

    @Override
    public long lastTerm() {
        return term(lastIndex());
    }

    @Override
    public long term(long index) {
        return index == discardedIndex ? discardedTerm : entry(index).term();
    }

    @Override
    public Entry entry(long index) {
        long at = index - discardedIndex - 1;
        Entry entry = at < 0 || at >= size ? null : entries[(int) at];
        if (entry == null) {
            throw new IllegalArgumentException(
                    "no entry " + index + " in a log from index " + firstIndex() + " to " + lastIndex());
        }
        return entry;
    }

    /**
     * Returns a copy of consecutive entries.
     *
     * @param first the first index, at least {@link #firstIndex}
     * @param count the number of entries; all must exist
     */
    List<Entry> slice(long first, int count) {
        if (count == 0) {
            return List.of();
        }
        if (count == 1) {
            return List.of(entry(first));
        }
        entry(first);
        entry(first + count - 1);
        int from = (int) (first - discardedIndex - 1);
        // All elements up to size are set, so the copy holds no null.
        @SuppressWarnings("NullAway")
        Entry[] copy = Arrays.copyOfRange(entries, from, from + count);
        return List.of(copy);
    }

    /** Adds an entry at the end. */
    public void append(Entry entry) {
        holds(entry.term() >= lastTerm(), "terms never decrease along a log");
        if (size == entries.length) {
            entries = Arrays.copyOf(entries, 2 * size);
        }
        entries[size++] = entry;
        if (entry.configuration() != null) {
            configurations.addLast(lastIndex());
        }
    }

    /** Returns the index of the last entry with a configuration up to an index; 0 if there is none, or it was discarded. */
    long lastConfiguration(long upTo) {
        if (configurations.isEmpty()) {
            return 0;
        }
        for (Iterator<Long> latest = configurations.descendingIterator(); latest.hasNext(); ) {
            long index = latest.next();
            if (index <= upTo) {
                return index;
            }
        }
        return 0;
    }

    /** Deletes all entries after an index. */
    public void truncate(long lastKept) {
        if (lastKept < discardedIndex || lastKept > lastIndex()) {
            throw new IllegalArgumentException(
                    "cannot truncate a log from index " + firstIndex() + " to " + lastIndex() + " after " + lastKept);
        }
        if (lastKept < lastIndex()) {
            int kept = (int) (lastKept - discardedIndex);
            Arrays.fill(entries, kept, size, null);
            size = kept;
            truncations++;
            truncatedTo = lastKept;
            while (!configurations.isEmpty() && configurations.getLast() > lastKept) {
                configurations.removeLast();
            }
        }
    }

    /** Discards the entries up to an index, which a snapshot includes (§7). Does nothing if they are discarded already. */
    public void discard(long lastDiscarded) {
        if (lastDiscarded <= discardedIndex) {
            return;
        }
        discardedTerm = term(lastDiscarded);
        int from = (int) (lastDiscarded - discardedIndex);
        size -= from;
        // A copy releases the memory of the discarded entries.
        @Nullable Entry[] rest = new @Nullable Entry[Math.max(MIN_CAPACITY, 2 * size)];
        System.arraycopy(entries, from, rest, 0, size);
        entries = rest;
        discardedIndex = lastDiscarded;
        while (!configurations.isEmpty() && configurations.getFirst() <= lastDiscarded) {
            configurations.removeFirst();
        }
    }

    /** Discards all entries in favour of a snapshot with this last entry (§7). */
    public void restart(long lastIncludedIndex, long lastIncludedTerm) {
        holds(lastIncludedIndex >= discardedIndex, "a snapshot never replaces a later one");
        truncate(discardedIndex);
        discardedIndex = lastIncludedIndex;
        discardedTerm = lastIncludedTerm;
    }

    @Override
    public long truncations() {
        return truncations;
    }

    @Override
    public long truncatedTo() {
        return truncatedTo;
    }
}
