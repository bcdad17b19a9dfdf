package dev.orrery.algorithms.transaction.workload;

import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The workload {@code write-skew}: two accounts may be overdrawn one at a time, but not together (Berenson et al., 1995). */
public final class WriteSkew extends TransactionWorkload {
    private static final String WITHDRAW = "withdraw";

    /** More than half of what both accounts of a pair have at first, which is 20. */
    private static final long MIN_AMOUNT = 11;

    private static final int AMOUNTS = 10;

    /** Creates the provider. */
    public WriteSkew() {
        super(
                "write-skew",
                "Two clients at a time read both accounts of a pair. If the balance is sufficient, each"
                        + " withdraws more than half of the total from one account. If both succeed, the total is"
                        + " negative: the system provides snapshots but is not serializable.",
                OperationMix.of(WITHDRAW, 1),
                List.of());
    }

    /** Leaves out the order of real time and of sessions, which pairs of accounts do not show. */
    @Override
    public @Nullable String isolationCheck(String promised) {
        return Bank.withoutOrder(promised);
    }

    @Override
    public List<String> ignoredKeys() {
        return List.of("keys");
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        return (client, ordinal, random) -> {
            Long amount = MIN_AMOUNT + random.below(AMOUNTS);
            List<Long> amounts = client % 2 == 0 ? Arrays.asList(amount, null) : Arrays.asList(null, amount);
            return new Invocation(
                    WITHDRAW, Predicate.pair(config, client, ordinal), Collections.unmodifiableList(amounts));
        };
    }
}
