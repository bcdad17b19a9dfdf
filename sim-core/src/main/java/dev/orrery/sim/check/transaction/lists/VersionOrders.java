package dev.orrery.sim.check.transaction.lists;

import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.collection.IntArrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The order in which the elements of each list were appended, taken from its longest read: each other read must be a prefix of
 * that one. The version of a list is its number of elements.
 *
 * <p>A key has no order if it is ambiguous or if two of its reads contradict each other.
 */
public final class VersionOrders {
    /** The version of a read that is not a prefix of the longest one, and of anything but a read of a committed transaction. */
    public static final int NO_VERSION = -1;

    /** The place of an append that was never read. */
    public static final int UNREAD = -1;

    private static final int NONE = AppendIndex.NONE;

    private final TransactionLog log;
    private final AppendIndex appends;
    private final int[] longest;
    private final int[] versionOf;
    private final BitSet disputed = new BitSet();

    /** By key: the start of its places in the next two arrays; a key has one more place than elements. */
    private final int[] start;

    private final int[] appendAt;
    private final int[] nextAppend;
    private final int[] placeOf;

    public VersionOrders(TransactionLog log, AppendIndex appends) {
        this.log = log;
        this.appends = appends;
        this.longest = IntArrays.filled(log.keys(), NONE);
        this.versionOf = new int[log.micros()];
        this.start = new int[log.keys() + 1];
        this.placeOf = IntArrays.filled(log.micros(), UNREAD);
        findLongest();
        compareWithLongest();
        for (int key = 0; key < log.keys(); key++) {
            start[key + 1] = start[key] + length(key) + 1;
        }
        appendAt = new int[start[log.keys()]];
        nextAppend = new int[start[log.keys()]];
        for (int key = 0; key < log.keys(); key++) {
            place(key);
        }
    }

    private void findLongest() {
        for (int micro = 0; micro < log.micros(); micro++) {
            versionOf[micro] = NO_VERSION;
            if (isKnownRead(micro)) {
                int key = log.keyOf(micro);
                if (longest[key] == NONE
                        || list(micro).size() > list(longest[key]).size()) {
                    longest[key] = micro;
                }
            }
        }
    }

    private void compareWithLongest() {
        for (int micro = 0; micro < log.micros(); micro++) {
            if (isKnownRead(micro)) {
                int key = log.keyOf(micro);
                if (isPrefix(list(micro), list(longest[key]))) {
                    versionOf[micro] = list(micro).size();
                } else {
                    disputed.set(key);
                }
            }
        }
    }

    private void place(int key) {
        int length = length(key);
        for (int place = 0; place < length; place++) {
            int append = appends.append(key, list(longest[key]).get(place));
            boolean again = append != NONE && placeOf[append] != UNREAD;
            appendAt[start[key] + place] = again ? NONE : append;
            if (append != NONE && !again) {
                placeOf[append] = place;
            }
        }
        int next = NONE;
        nextAppend[start[key] + length] = NONE;
        for (int place = length - 1; place >= 0; place--) {
            int append = appendAt[start[key] + place];
            next = append == NONE ? next : append;
            nextAppend[start[key] + place] = next;
        }
    }

    /** Returns the number of elements in the order of this key; 0 if it has no order. */
    public int length(int key) {
        return longest[key] == NONE || !hasOrder(key) ? 0 : list(longest[key]).size();
    }

    /** Returns the longest read of this key, which shows its order, or {@link AppendIndex#NONE}. */
    public int longest(int key) {
        return longest[key];
    }

    /** Returns whether all reads of this key agree on one order. */
    public boolean hasOrder(int key) {
        return !disputed.get(key) && !appends.isAmbiguous(key);
    }

    /** Returns the version that a read of a committed transaction saw, or {@link #NO_VERSION}. */
    public int versionOf(int read) {
        return versionOf[read];
    }

    /**
     * Returns the append of the element at this place, or {@link AppendIndex#NONE} if it is unknown, failed, or the element is a
     * duplicate of an earlier one.
     */
    public int appendAt(int key, int place) {
        return appendAt[start[key] + place];
    }

    /** Returns the first append at this place or after it, or {@link AppendIndex#NONE}. */
    int appendFrom(int key, int place) {
        return nextAppend[start[key] + place];
    }

    /** Returns the place of an append, or {@link #UNREAD}. */
    public int placeOf(int append) {
        return placeOf[append];
    }

    /** Returns whether this is a read of a committed transaction, so that its result is known. */
    boolean isKnownRead(int micro) {
        return log.kind(micro) == Kind.READ && log.isCommitted(log.transactionOf(micro));
    }

    /** Returns the result of a read; nil is an empty list. */
    List<?> list(int read) {
        return list(log.value(read));
    }

    static List<?> list(@Nullable Object value) {
        return value == null ? List.of() : (List<?>) value;
    }

    /** Returns whether one list is a prefix of the other one. */
    static boolean isPrefix(List<?> shorter, List<?> longer) {
        if (shorter == longer) {
            return true;
        }
        if (shorter.size() > longer.size()) {
            return false;
        }
        Iterator<?> expected = longer.iterator();
        for (Object element : shorter) {
            if (!same(element, expected.next())) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether two elements are equal; integers of different width are equal if their values are. */
    static boolean same(@Nullable Object one, @Nullable Object other) {
        if (one == other) {
            return true;
        }
        Object a = TransactionLog.normalize(one);
        return a != null && a.equals(TransactionLog.normalize(other));
    }
}
