package dev.orrery.reports.keys;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Arrays;

/** A hash table that numbers up to 16 million keys in order of first appearance. It stores only a 64-bit fingerprint of each. */
public final class FingerprintIndex {
    private static final Hasher64 HASHER = Hashing.xxh64();
    private static final int NUMBER = 0xFF_FFFF;

    /**
     * Each slot is 0 if it is free. Otherwise it holds a number plus 1, below the top byte of its fingerprint. That byte saves a
     * cache miss for almost every collision. Collisions use linear probing.
     */
    private int[] slots = new int[1024];

    private long[] fingerprints = new long[capacity()];
    private int size;

    /** Returns the fingerprint of a key. */
    public static long fingerprint(byte[] key) {
        return HASHER.hashBytesToLong(key);
    }

    /** Returns the number of a fingerprint, from 0. A new fingerprint gets the next number. */
    public int numberOf(long fingerprint) {
        int slot = slotOf(fingerprint);
        if (slots[slot] != 0) {
            return (slots[slot] & NUMBER) - 1;
        }
        fingerprints[size++] = fingerprint;
        slots[slot] = tag(fingerprint) | size;
        if (size == fingerprints.length) {
            slots = new int[2 * slots.length];
            fingerprints = Arrays.copyOf(fingerprints, capacity());
            for (int number = 0; number < size; number++) {
                slots[slotOf(fingerprints[number])] = tag(fingerprints[number]) | (number + 1);
            }
        }
        return size - 1;
    }

    /** Numbers a batch of fingerprints. This is faster than one by one, because the CPU waits for all cache misses together. */
    void numbersOf(long[] batch, int count, int[] numbers) {
        for (int i = 0; i < count; i++) {
            numbers[i] = slots[(int) batch[i] & (slots.length - 1)] & NUMBER;
        }
        for (int i = 0; i < count; i++) {
            int guess = numbers[i] - 1;
            numbers[i] = guess >= 0 && fingerprints[guess] == batch[i] ? guess : numberOf(batch[i]);
        }
    }

    private int capacity() {
        return slots.length / 8 * 5;
    }

    private static int tag(long fingerprint) {
        return (int) (fingerprint >>> Integer.SIZE) & ~NUMBER;
    }

    private int slotOf(long fingerprint) {
        int slot = (int) fingerprint & (slots.length - 1);
        while (slots[slot] != 0
                && ((slots[slot] & ~NUMBER) != tag(fingerprint)
                        || fingerprints[(slots[slot] & NUMBER) - 1] != fingerprint)) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }
}
