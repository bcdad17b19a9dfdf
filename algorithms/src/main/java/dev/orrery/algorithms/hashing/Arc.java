package dev.orrery.algorithms.hashing;

import java.util.Locale;

/**
 * A range on the circle of all 2<sup>64</sup> unsigned hash values, with an exclusive start and an inclusive end. An arc may wrap around 0.
 *
 * @param after the start of the arc, exclusive
 * @param to the end of the arc, inclusive; equal to {@code after} if the arc is the whole circle
 */
public record Arc(long after, long to) {

    /** Returns whether this arc contains the given hash. */
    public boolean contains(long hash) {
        return Long.compareUnsigned(hash - after - 1, to - after - 1) <= 0;
    }

    /** Returns the fraction of the circle that this arc covers, greater than 0 and at most 1. */
    public double share() {
        // One less than the length, since the length of the whole circle exceeds a long.
        long beforeLast = to - after - 1;
        return (StrictMath.scalb((double) (beforeLast >>> 1), 1) + (beforeLast & 1) + 1) * 0x1p-64;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "(%016x, %016x]", after, to);
    }
}
