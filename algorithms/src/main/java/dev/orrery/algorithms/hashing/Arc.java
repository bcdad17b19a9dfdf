package dev.orrery.algorithms.hashing;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Locale;
import org.apiguardian.api.API;

/**
 * An arc of the circle of all 2<sup>64</sup> hashes, which are unsigned numbers: the hashes after one point, up to and
 * including another. It may pass through 0.
 *
 * @param after the point before its first hash
 * @param to its last hash; equal to {@code after} if the arc is the whole circle
 */
@API(status = STABLE, since = "0.1.0")
public record Arc(long after, long to) {

    /** Whether it contains a hash. */
    public boolean contains(long hash) {
        return Long.compareUnsigned(hash - after - 1, to - after - 1) <= 0;
    }

    /** The share of the circle, above 0 and up to 1. */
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
