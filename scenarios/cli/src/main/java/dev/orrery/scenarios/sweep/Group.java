package dev.orrery.scenarios.sweep;

import dev.orrery.scenarios.result.Signature;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs with the same signature.
 *
 * @param signature the signature of the runs
 * @param count the number of runs
 * @param seeds the smallest of their seeds, at most {@value Groups.FirstSeeds#MAX_SEEDS}, ascending
 * @param message the message of the run with the smallest seed
 * @param shortest the seed of the run with the fewest events; the smallest of several
 * @param events the number of events of that run
 */
public record Group(Signature signature, long count, List<Long> seeds, String message, long shortest, long events) {
    private static final int EXAMPLES = 3;

    /** Copies the list. */
    public Group {
        seeds = List.copyOf(seeds);
    }

    /** Creates a group of one run. */
    static Group of(Signature signature, long seed, String message, long events) {
        return new Group(signature, 1, List.of(seed), message, seed, events);
    }

    /** Returns the union with a group of the same signature. */
    Group with(Group others) {
        boolean earlier = Long.compareUnsigned(seeds.get(0), others.seeds.get(0)) < 0;
        boolean shorter =
                events != others.events ? events < others.events : Long.compareUnsigned(shortest, others.shortest) < 0;
        return new Group(
                signature,
                count + others.count,
                Stream.concat(seeds.stream(), others.seeds.stream())
                        .sorted(Long::compareUnsigned)
                        .limit(Groups.FirstSeeds.MAX_SEEDS)
                        .toList(),
                earlier ? message : others.message,
                shorter ? shortest : others.shortest,
                Math.min(events, others.events));
    }

    /** Returns the smallest seed. */
    public long smallest() {
        return seeds.get(0);
    }

    /** Lists at most a number of seeds, and counts the others, as in {@code 0x1, 0x3 and 2 more}. */
    public String listed(int max) {
        List<String> shown =
                seeds.stream().limit(max).map(seed -> new Seed(seed).brief()).toList();
        return String.join(", ", shown)
                + (count > shown.size() ? " and " + Counted.grouped(count - shown.size()) + " more" : "");
    }

    /** Returns the seeds to examine first: the smallest, and that of the shortest run. */
    public List<Long> examples() {
        List<Long> examples = new ArrayList<>(seeds.subList(0, Math.min(EXAMPLES, seeds.size())));
        if (!examples.contains(shortest)) {
            examples.set(examples.size() - 1, shortest);
        }
        return examples;
    }
}
