package dev.orrery.sim.workload.shared;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.BundledWorkload;
import dev.orrery.sim.workload.FinalReads;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A workload whose operations have no key. If one of them is a read, each client ends with one. */
abstract class SharedObject extends BundledWorkload {
    static final String READ = "read";

    static final Option<Long> QUIET = Option.parsed(
            "quiet",
            "0s",
            "Time without load or faults before each client's final read. Final reads must show every"
                    + " acknowledged update. If this is 0s or leaves no time for the load, a third of the run is"
                    + " used, up to 10s.",
            Durations::parse);

    private final Check check;

    /** Creates a workload whose operations are equally frequent. */
    SharedObject(String name, String description, List<String> operations, Check check) {
        super(name, description, evenly(operations), operations.contains(READ) ? List.of(QUIET) : List.of());
        this.check = check;
    }

    private static OperationMix evenly(List<String> operations) {
        Map<String, Long> parts = new LinkedHashMap<>();
        operations.forEach(operation -> parts.put(operation, 1L));
        return new OperationMix(parts);
    }

    /** Returns the check that the final reads of a set or a counter are complete. */
    static Check eventual(Supplier<HistoryCheck> make) {
        return new Check.OnHistory(
                "eventual",
                "After the load and the faults end, every successful read has all acknowledged updates: every"
                        + " element of a set, or the sum of a counter. Updates with an unknown outcome may be"
                        + " included, but nothing else. A violation means that acknowledged updates were lost,"
                        + " were counted twice, or did not reach all servers within the quiet time.",
                make);
    }

    /**
     * Returns the argument of an operation other than a read.
     *
     * @param fresh a number from 0 that no other operation of the run has
     */
    abstract @Nullable Object argument(long fresh, RandomStream random);

    @Override
    public final List<Check> checks(Options options) {
        return List.of(check);
    }

    @Override
    public List<String> ignoredKeys() {
        return List.of("keys");
    }

    @Override
    public boolean hasIndependentRequests(Options options) {
        return true;
    }

    @Override
    public final Workload workload(WorkloadConfig config) {
        FinalReads last = options().contains(QUIET)
                ? FinalReads.of(config.durationNanos(), config.options().get(QUIET))
                : null;
        return new Workload() {
            @Override
            public Invocation next(int client, long ordinal, RandomStream random) {
                String f = config.mix().pick(random);
                return new Invocation(
                        f, null, f.equals(READ) ? null : argument(client + ordinal * config.clients(), random));
            }

            @Override
            public @Nullable FinalReads finalReads() {
                return last;
            }

            @Override
            public @Nullable Invocation finalRead(@Nullable Invocation previous, @Nullable Object answer) {
                return previous == null ? new Invocation(READ, null, null) : null;
            }
        };
    }
}
