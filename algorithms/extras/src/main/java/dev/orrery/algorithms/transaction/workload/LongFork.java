package dev.orrery.algorithms.transaction.workload;

import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The workload {@code long-fork} of Jepsen: each key is written once, and groups of keys are read. */
public final class LongFork extends TransactionWorkload {
    private static final Option<Long> GROUP =
            Option.count("group", 2, 2, 100, "Number of keys that are read together.");

    /** Creates the provider. */
    public LongFork() {
        super(
                "long-fork",
                "Each key is written once, in a separate transaction, and each group of keys is read in one"
                        + " transaction. Finds reads that disagree on the order of two writes, which parallel snapshot"
                        + " isolation allows.",
                TRANSACTIONS,
                List.of(GROUP));
    }

    /** Writes one key in each pair of operations, and reads the group of a key that is written at about the same time. */
    @Override
    public List<String> ignoredKeys() {
        return List.of("keys");
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        long group = config.options().get(GROUP);
        return (client, ordinal, random) -> {
            long written = client + ordinal / 2 * config.clients();
            if (ordinal % 2 == 0) {
                return new Invocation(TRANSACTION, null, List.of(step("w", written, 1L)));
            }
            long near = Math.max(0, written - client + random.below(config.clients()));
            List<Object> reads = new ArrayList<>();
            for (long key = near / group * group; key < (near / group + 1) * group; key++) {
                reads.add(step("r", key, null));
            }
            random.shuffle(reads);
            return new Invocation(TRANSACTION, null, Collections.unmodifiableList(reads));
        };
    }
}
