package dev.orrery.sim.random;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;

/** A SplitMix64 random stream that can be set to any key. */
@API(status = STABLE, since = "0.1.0")
public final class RandomStream {
    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    private long state;
    private long draws;

    /** Creates a stream that starts at {@code key}, which is SplitMix64's own seed. */
    public RandomStream(long key) {
        state = key;
    }

    /** Repositions the stream at {@code key}. This does not reset the {@link #draws} counter. */
    public void seek(long key) {
        state = key;
    }

    /** Returns 64 random bits. */
    public long next() {
        draws++;
        state += GOLDEN_GAMMA;
        return Mix.mix64(state);
    }

    /**
     * Returns a uniformly distributed number from 0 to {@code bound - 1}.
     *
     * @param bound at least 1
     */
    public long below(long bound) {
        if (bound < 1) {
            throw new IllegalArgumentException("bound must be at least 1, not " + bound);
        }
        // Lemire, Fast Random Integer Generation in an Interval (TOMACS 2019): the high word of draw × bound, drawn
        // again in the rare case in which the low word shows that this value would come up too often.
        long draw = next();
        long low = draw * bound;
        if (Long.compareUnsigned(low, bound) < 0) {
            long excess = Long.remainderUnsigned(-bound, bound);
            while (Long.compareUnsigned(low, excess) < 0) {
                draw = next();
                low = draw * bound;
            }
        }
        return highWord(draw, bound);
    }

    /** Returns a uniformly distributed number from 0 to {@code bound - 1}. */
    public int below(int bound) {
        return (int) below((long) bound);
    }

    /**
     * Returns a uniformly distributed number between two bounds, both inclusive.
     *
     * @param min not above {@code max}; the range may be all of {@code long}
     */
    public long between(long min, long max) {
        if (min > max) {
            throw new IllegalArgumentException("range must not be empty: " + min + ".." + max);
        }
        long span = max - min + 1;
        if (span > 0) {
            return min + below(span);
        }
        // The range has more than 2^63 values (0 stands for all 2^64): at least every second draw falls into it.
        long draw = next();
        while (span != 0 && Long.compareUnsigned(draw, span) >= 0) {
            draw = next();
        }
        return min + draw;
    }

    /** Returns true with a given probability. Always consumes one 64-bit value. */
    public boolean chance(Probability probability) {
        return probability.test(next());
    }

    /** Returns an item chosen uniformly at random. */
    public <T> T pick(List<T> items) {
        return items.get(below(items.size()));
    }

    /** Shuffles a list in place with the Fisher-Yates algorithm, so that all permutations are equally likely. */
    public <T> void shuffle(List<T> items) {
        for (int i = items.size() - 1; i > 0; i--) {
            int j = below(i + 1);
            T item = items.get(i);
            items.set(i, items.get(j));
            items.set(j, item);
        }
    }

    /** Returns the number of 64-bit values generated so far. */
    public long draws() {
        return draws;
    }

    /** The upper 64 bits of an unsigned draw times a bound that is not negative. */
    private static long highWord(long draw, long bound) {
        return Math.multiplyHigh(draw, bound) + ((draw >> 63) & bound);
    }
}
