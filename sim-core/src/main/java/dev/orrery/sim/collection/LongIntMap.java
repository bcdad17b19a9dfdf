package dev.orrery.sim.collection;

/**
 * A hash map from longs to ints, with open addressing in two arrays. These are between half and three quarters full
 * once they have grown, so an entry takes at most 24 bytes.
 */
public final class LongIntMap {

    /** The value for a missing key. It marks free slots, so it cannot be stored. */
    public static final int NONE = Integer.MIN_VALUE;

    private long[] keys = new long[64];
    private int[] values = IntArrays.filled(64, NONE);
    private int size;

    /** Returns the value of a key, or {@link #NONE}. */
    public int get(long key) {
        return values[slot(key)];
    }

    /** Sets the value of a key. */
    public void put(long key, int value) {
        int slot = slot(key);
        boolean isNew = values[slot] == NONE;
        keys[slot] = key;
        values[slot] = value;
        if (isNew && 4L * ++size > 3L * keys.length) {
            grow();
        }
    }

    public int size() {
        return size;
    }

    public long bytes() {
        return 12L * keys.length;
    }

    private void grow() {
        long[] oldKeys = keys;
        int[] oldValues = values;
        keys = new long[oldKeys.length + oldKeys.length / 2];
        values = IntArrays.filled(keys.length, NONE);
        size = 0;
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldValues[i] != NONE) {
                put(oldKeys[i], oldValues[i]);
            }
        }
    }

    /** Returns the slot that has a key, or the free slot where it belongs. */
    private int slot(long key) {
        int slot = firstSlot(key);
        while (values[slot] != NONE && keys[slot] != key) {
            slot = slot + 1 == keys.length ? 0 : slot + 1;
        }
        return slot;
    }

    /** Scales the upper half of the hash to the length of the table, which is not a power of two. */
    private int firstSlot(long key) {
        long mixed = (key ^ (key >>> 32)) * 0x9E3779B97F4A7C15L;
        return (int) (((mixed >>> 32) * keys.length) >>> 32);
    }
}
