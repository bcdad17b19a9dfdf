package dev.orrery.algorithms.transaction.workload;

import dev.orrery.sim.history.KeyRange;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Interaction;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.workload.RotatingKeys;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A workload whose transactions consist of random reads and writes. */
abstract class RandomTransactions extends TransactionWorkload {
    static final Option<Long> MAX_STEPS =
            Option.count("max-steps", 4, 1, 1000, "Maximum number of reads and writes in a transaction.");

    static final Option<Long> READS =
            Option.percent("reads", 50, 0, 100, "Percentage of a transaction's steps that are reads.");
    private static final Option<Long> RANGES = Option.percent(
            "ranges", 0, 0, 100, "Percentage of reads that are range reads (rp), which can encounter phantoms.");
    private static final Option<DurationRange> PAUSE = Option.delay(
            "pause",
            "0s",
            "Planned time between the steps of an interactive transaction, and before its end. If a step"
                    + " takes longer, the next step is sent immediately. With 0s, the client sends all steps"
                    + " together.");
    private static final Option<Long> ROLLBACKS = Option.percent(
            "rollbacks",
            0,
            0,
            100,
            "Percentage of interactive transactions that the client aborts after the last step.");

    private static final List<Option<?>> OPTIONS =
            List.of(MAX_STEPS, READS, RANGES, PAUSE, ROLLBACKS, RotatingKeys.WRITES_PER_KEY);

    RandomTransactions(String name, String description, Option<?>... more) {
        super(
                name,
                description,
                TRANSACTIONS,
                Stream.concat(OPTIONS.stream(), Stream.of(more)).toList());
    }

    @Override
    public @Nullable String validate(int clients, Options options) {
        return options.get(ROLLBACKS) > 0 && !isInteractive(options)
                ? "rollbacks: a client can abort only an interactive transaction; add pause: 1ms"
                : null;
    }

    @Override
    public boolean isInteractive(Options options) {
        return options.get(PAUSE).max() > 0;
    }

    /**
     * Returns a transaction of random steps on a few keys, each with a value that no other step has.
     *
     * @param write the name of a step that writes
     * @param firstKey the number of the first key
     */
    static Invocation transaction(
            WorkloadConfig config,
            RotatingKeys keys,
            String write,
            long firstKey,
            int client,
            long ordinal,
            RandomStream random) {
        long maxSteps = config.options().get(MAX_STEPS);
        long count = 1 + random.below(maxSteps);
        List<Object> steps = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int initial = config.keys().sample(random.next());
            boolean reads = random.below(100) < config.options().get(READS);
            Long key = firstKey + keys.use(initial, !reads);
            Long fresh = 1 + (client + ordinal * config.clients()) * maxSteps + i;
            if (reads && happens(config.options().get(RANGES), random)) {
                long other = firstKey + keys.use(config.keys().sample(random.next()), /* isWrite= */ false);
                steps.add(step(KeyRange.READ, List.of(Math.min(key, other), Math.max(key, other)), null));
            } else {
                steps.add(reads ? step("r", key, null) : step(write, key, fresh));
            }
        }
        return new Invocation(
                TRANSACTION, null, Collections.unmodifiableList(steps), interaction(config.options(), count, random));
    }

    private static @Nullable Interaction interaction(Options options, long steps, RandomStream random) {
        DurationRange pause = options.get(PAUSE);
        if (pause.max() == 0) {
            return null;
        }
        List<Long> times = new ArrayList<>();
        long time = 0;
        while (times.size() < steps) {
            times.add(time);
            time += random.between(pause.min(), pause.max());
        }
        return new Interaction(times, time, !happens(options.get(ROLLBACKS), random));
    }

    /** Draws nothing for 0 %, so that an unused option changes no other choice. */
    private static boolean happens(long percent, RandomStream random) {
        return percent > 0 && random.below(100) < percent;
    }
}
