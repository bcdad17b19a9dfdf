package dev.orrery.scenarios.seeds;

import dev.orrery.sim.random.Seed;

/**
 * A range of seeds, which are unsigned numbers.
 *
 * @param first the smallest seed
 * @param last the largest seed, inclusive
 */
public record SeedRange(long first, long last) {
    private static final String BETWEEN = "..";

    /** Checks the order of both ends. */
    public SeedRange {
        if (Long.compareUnsigned(first, last) > 0) {
            throw new IllegalArgumentException(
                    "the first seed, " + text(first) + ", must not be greater than the last one, " + text(last));
        }
        if (last - first + 1 <= 0) {
            throw new IllegalArgumentException(
                    text(first) + BETWEEN + text(last) + " contains too many seeds for a" + " sweep");
        }
    }

    /**
     * Parses a range: a count, such as {@code 10000} for the seeds from 0 to 9999, or the first and the last seed, such as
     * {@code 0x0..0xFFFF}.
     *
     * @throws IllegalArgumentException if the text is neither; the message says why
     */
    public static SeedRange parse(String text) {
        int between = text.indexOf(BETWEEN);
        if (between >= 0) {
            long first = Seed.parse(text.substring(0, between)).value();
            return new SeedRange(
                    first,
                    Seed.parse(text.substring(between + BETWEEN.length())).value());
        }
        if (!text.matches("[0-9][0-9_]*")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a number or range of seeds: write, for example, 10000 or 0x0..0xFFFF");
        }
        long count = Seed.parse(text).value();
        if (count == 0) {
            throw new IllegalArgumentException("a sweep needs at least 1 seed");
        }
        return new SeedRange(0, count - 1);
    }

    /** Returns the number of seeds, at least 1. */
    public long count() {
        return last - first + 1;
    }

    /**
     * Returns one of several consecutive parts of the range, whose sizes differ by at most one.
     *
     * @param part the number of the part, from 1
     * @param of the number of parts, at most the number of seeds
     */
    public SeedRange part(int part, int of) {
        if (part < 1 || part > of || of > count()) {
            throw new IllegalArgumentException("no part " + part + "/" + of + " of " + count() + " seeds");
        }
        return new SeedRange(first + before(part - 1, of), first + before(part, of) - 1);
    }

    private long before(int parts, int of) {
        long each = count() / of;
        return each * parts + Math.min(parts, count() % of);
    }

    /** Returns the range as a text: {@code 0x0..0x270F}. */
    @Override
    public String toString() {
        return text(first) + BETWEEN + text(last);
    }

    private static String text(long seed) {
        return new Seed(seed).brief();
    }
}
