package dev.orrery.sim.collection;

import java.util.Arrays;

/** A factory for arrays of ints. */
public final class IntArrays {
    private IntArrays() {}

    /** Returns a new array in which every element has the given value. */
    public static int[] filled(int length, int value) {
        int[] array = new int[length];
        Arrays.fill(array, value);
        return array;
    }
}
