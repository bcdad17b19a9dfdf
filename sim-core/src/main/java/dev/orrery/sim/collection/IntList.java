package dev.orrery.sim.collection;

import java.util.Arrays;

/** A growing list of primitive ints. */
public final class IntList {
    private int[] numbers = new int[64];
    private int size;

    public void add(int number) {
        if (size == numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * size);
        }
        numbers[size++] = number;
    }

    public int get(int place) {
        return numbers[place];
    }

    public int size() {
        return size;
    }
}
