package dev.orrery.scenarios.keys;

import java.util.Arrays;

/** A hash table that numbers 64-bit fingerprints in order of first appearance, in about 16 bytes each. */
final class FingerprintIndex {
    /** Each slot holds a number plus 1, or 0 if it is free. Collisions use linear probing. */
    private int[] slots = new int[1024];

    private long[] fingerprints = new long[capacity()];
    private int size;

    /** Returns the number of a fingerprint, from 0. A new fingerprint gets the next number. */
    int numberOf(long fingerprint) {
        int slot = slotOf(fingerprint);
        if (slots[slot] != 0) {
            return slots[slot] - 1;
        }
        fingerprints[size++] = fingerprint;
        slots[slot] = size;
        if (size == fingerprints.length) {
            slots = new int[2 * slots.length];
            fingerprints = Arrays.copyOf(fingerprints, capacity());
            for (int number = 0; number < size; number++) {
                slots[slotOf(fingerprints[number])] = number + 1;
            }
        }
        return size - 1;
    }

    private int capacity() {
        return slots.length / 8 * 5;
    }

    private int slotOf(long fingerprint) {
        int slot = (int) fingerprint & (slots.length - 1);
        while (slots[slot] != 0 && fingerprints[slots[slot] - 1] != fingerprint) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }
}
