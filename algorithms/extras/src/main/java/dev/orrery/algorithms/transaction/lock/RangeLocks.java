package dev.orrery.algorithms.transaction.lock;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Locks on ordered keys, and on the gaps between them, against phantoms (next-key locking; Mohan, ARIES/KVL, VLDB 1990). A transaction that
 * reads a range locks each key in it, and the gaps between them. A new key needs the gap that it divides.
 *
 * <p>A method that returns false waits for a lock. Call it again when the listener of the {@link LockTable} reports a grant, since keys may have
 * come or gone meanwhile.
 */
public final class RangeLocks {
    private final LockTable table;
    private final Comparator<@Nullable Object> order;
    /** The keys that may have a value, also those that a running transaction has inserted or deleted. */
    private final TreeSet<Object> keys;

    /** Creates locks in a table, in which each key stands for its own object. */
    public RangeLocks(LockTable table, Comparator<@Nullable Object> order) {
        this.table = table;
        this.order = order;
        keys = new TreeSet<>(order);
    }

    /**
     * Returns the object that stands for the gap before a key, as far as the previous key. It is a list, which no key is.
     *
     * @param key null for the gap after the last key
     */
    private static Object gap(@Nullable Object key) {
        return key == null ? List.of("after all") : List.of("before", key);
    }

    /** Adds a key that has a value already. */
    public void add(Object key) {
        keys.add(key);
    }

    /** Forgets a key without a value, unless a transaction depends on it or on the gap before it. */
    public void remove(Object key) {
        if (isFree(key)) {
            keys.remove(key);
        }
    }

    private boolean isFree(Object key) {
        return !table.isLocked(key) && !table.isLocked(gap(key));
    }

    /** Forgets all keys on which no transaction depends, for a caller that knows no values. */
    public void removeFree() {
        keys.removeIf(this::isFree);
    }

    /** Returns the known keys in their order. */
    public List<Object> keys() {
        return List.copyOf(keys);
    }

    /** Replaces the known keys. */
    public void restore(Collection<?> known) {
        keys.clear();
        keys.addAll(known);
    }

    /**
     * Locks the keys from one to another for reading.
     *
     * @param locksGaps whether new keys are kept out too
     * @return whether all locks are held
     */
    public boolean lockRange(TransactionId transaction, Object from, Object to, boolean locksGaps) {
        if (locksGaps) {
            divide(from);
        }
        Object last = null;
        while (true) {
            if (locksGaps) {
                // Each time: a request may abort the transaction for which this key was kept.
                divide(to);
            }
            Object next = next(last, from);
            if (next == null || order.compare(next, to) > 0) {
                return true;
            }
            if (locksGaps && last != null && !acquire(transaction, gap(next), LockMode.SHARED)) {
                return false;
            }
            if (Objects.equals(next, next(last, from))) {
                if (!acquire(transaction, next, LockMode.SHARED)) {
                    return false;
                }
                last = next;
            }
        }
    }

    private @Nullable Object next(@Nullable Object last, Object from) {
        return last == null ? keys.ceiling(from) : keys.higher(last);
    }

    /**
     * Divides a gap at a key, since a range begins or ends there. Otherwise, two transactions that read and insert at different places of a long
     * gap would be in each other's way.
     */
    private void divide(Object key) {
        if (keys.add(key)) {
            table.holders(gap(keys.higher(key))).forEach(holder -> inherit(holder, key));
        }
    }

    /** Locks a key that has divided a gap, and the part before it, for a reader of that gap. Others can only have read the key so far. */
    private void inherit(TransactionId reader, Object key) {
        table.acquire(reader, gap(key), LockMode.SHARED);
        table.acquire(reader, key, LockMode.SHARED);
    }

    /** Releases the locks for reading between two keys before the transaction is over. */
    public void releaseRange(TransactionId transaction, Object from, Object to) {
        for (Object key : List.copyOf(keys.subSet(from, true, to, true))) {
            release(transaction, key);
            release(transaction, gap(key));
        }
    }

    private void release(TransactionId transaction, Object object) {
        if (table.held(transaction, object) == LockMode.SHARED) {
            table.release(transaction, object);
        }
    }

    /** Locks a key for reading, whether it has a value or not. */
    public boolean lockForRead(TransactionId transaction, Object key) {
        return acquire(transaction, key, LockMode.SHARED);
    }

    /** Locks a key for writing, and before that, if the key is new, the gap that it divides. */
    public boolean lockForWrite(TransactionId transaction, Object key) {
        while (!keys.contains(key)) {
            Object next = keys.higher(key);
            Object gap = gap(next);
            if (!acquire(transaction, gap, LockMode.INTENTION_EXCLUSIVE)) {
                return false;
            }
            if (Objects.equals(next, keys.higher(key)) && keys.add(key)) {
                if (table.held(transaction, gap) == LockMode.INTENTION_EXCLUSIVE) {
                    // From now on, the lock on the key itself stops those that read the range.
                    table.release(transaction, gap);
                } else {
                    inherit(transaction, key);
                }
            }
        }
        return acquire(transaction, key, LockMode.EXCLUSIVE);
    }

    /**
     * Requests the lock of any object, and returns whether it is held. It may also be granted during the request, because another transaction was
     * aborted.
     */
    public boolean acquire(TransactionId transaction, Object object, LockMode mode) {
        return table.acquire(transaction, object, mode)
                || (table.held(transaction, object) != null && !table.isWaiting(transaction, object));
    }
}
