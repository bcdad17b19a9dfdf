package dev.orrery.sim.workload.transaction;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The common parts of workloads whose operations are transactions. */
abstract class TransactionWorkload implements WorkloadProvider {
    static final String TRANSACTION = "txn";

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
    public OperationMix mix() {
        return mix(TRANSACTION, 1);
    }

    /** Returns a mix of alternating names and parts. */
    static OperationMix mix(Object... namesAndParts) {
        Map<String, Long> parts = new LinkedHashMap<>();
        for (int i = 0; i < namesAndParts.length; i += 2) {
            parts.put((String) namesAndParts[i], ((Number) namesAndParts[i + 1]).longValue());
        }
        return new OperationMix(parts);
    }

    /** Returns a step of a transaction; the value of a read is null. */
    static List<@Nullable Object> step(String f, Object key, @Nullable Object value) {
        return Collections.unmodifiableList(Arrays.asList(f, key, value));
    }
}
