package dev.orrery.scenarios.sweep;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * The situations in the runs of a sweep, and whether each occurred in one run or in several. At most
 * {@value #MAX_SITUATIONS} situations are kept, those with the smallest hashes, which are an unbiased sample. So the
 * memory is bounded, and the result does not depend on the order in which runs are added or tallies merged.
 */
final class Situations {
    /** The maximum number of situations that are kept. */
    static final int MAX_SITUATIONS = 1 << 16;

    /** The value in place of a seed that stands for several runs. The seed of this value counts as several runs. */
    static final long SEVERAL = -1;

    /** The seed of the only run with each situation, or {@link #SEVERAL}. */
    private final Map<Long, Long> seen = new HashMap<>();

    /** The largest hash, unsigned, that can still be among the smallest. */
    private long bound = -1;

    /** Adds the situations of one run, without duplicates. */
    void add(long seed, long[] situations) {
        for (long situation : situations) {
            add(situation, seed);
        }
    }

    /** Adds a situation with the seed of its run, or {@link #SEVERAL}. */
    void add(long situation, long seed) {
        if (Long.compareUnsigned(situation, bound) <= 0) {
            Long other = seen.putIfAbsent(situation, seed);
            if (other != null && other != SEVERAL) {
                seen.put(situation, SEVERAL);
            } else if (seen.size() >= 2 * MAX_SITUATIONS) {
                shrink();
            }
        }
    }

    /** Adds the situations of the runs of other seeds. */
    void add(Situations others) {
        others.seen.forEach(this::add);
    }

    private void shrink() {
        if (seen.size() > MAX_SITUATIONS) {
            bound = sorted()[MAX_SITUATIONS - 1];
            seen.keySet().removeIf(situation -> Long.compareUnsigned(situation, bound) > 0);
        }
    }

    /** Returns the hashes of the situations in ascending unsigned order, at most {@link #MAX_SITUATIONS}. */
    long[] numbers() {
        shrink();
        return sorted();
    }

    private long[] sorted() {
        long[] flipped = seen.keySet().stream()
                .mapToLong(situation -> situation ^ Long.MIN_VALUE)
                .sorted()
                .toArray();
        return LongStream.of(flipped).map(number -> number ^ Long.MIN_VALUE).toArray();
    }

    /** Returns the seed of the only run with a situation, or {@link #SEVERAL}. */
    long seed(long situation) {
        return seen.getOrDefault(situation, SEVERAL);
    }

    /** Returns the number of kept situations. */
    int size() {
        return numbers().length;
    }

    /** Returns whether there were more situations than are kept. */
    boolean isSample() {
        return numbers().length == MAX_SITUATIONS;
    }

    /** Returns the number of situations that occurred in only one run. */
    long once() {
        return Arrays.stream(numbers())
                .filter(number -> seed(number) != SEVERAL)
                .count();
    }

    /**
     * Returns the number of runs with a situation that occurred in no other run. Each of them, had it been the last, would
     * have shown something new.
     */
    long runsWithTheirOwn() {
        return Arrays.stream(numbers())
                .map(this::seed)
                .filter(seed -> seed != SEVERAL)
                .distinct()
                .count();
    }
}
