package dev.orrery.algorithms.transaction.workload;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.BundledWorkload;
import dev.orrery.sim.workload.OperationMix;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The common parts of workloads whose operations are transactions. */
abstract class TransactionWorkload extends BundledWorkload {
    static final String TRANSACTION = "txn";
    static final OperationMix TRANSACTIONS = OperationMix.of(TRANSACTION, 1);

    TransactionWorkload(String name, String description, OperationMix mix, List<Option<?>> options) {
        super(name, description, mix, options);
    }

    @Override
    public @Nullable String isolationCheck(String promised) {
        return promised;
    }

    /** Returns no checks, since the system decides which isolation level its transactions have. */
    @Override
    public List<Check> checks(Options options) {
        return List.of();
    }

    @Override
    public boolean hasIndependentRequests(Options options) {
        return true;
    }

    /** Returns a step of a transaction; the value of a read is null. */
    static List<@Nullable Object> step(String f, Object key, @Nullable Object value) {
        return Collections.unmodifiableList(Arrays.asList(f, key, value));
    }
}
