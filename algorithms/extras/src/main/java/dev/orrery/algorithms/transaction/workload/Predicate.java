package dev.orrery.algorithms.transaction.workload;

import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The workload {@code predicate}, which is Jepsen's {@code adya}: of a pair of rows at most one may exist. */
public final class Predicate extends TransactionWorkload {
    private static final String INSERT = "insert";

    /** Creates the provider. */
    public Predicate() {
        super(
                "predicate",
                "Two clients at a time look for both rows of a pair, and each inserts one of them if there is none. If"
                        + " both rows exist, a predicate read did not prevent phantoms (Adya's G2).",
                OperationMix.of(INSERT, 1),
                List.of());
    }

    /** Leaves out the order of real time and of sessions, which pairs of rows do not show. */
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
            Long id = 1 + client + ordinal * config.clients();
            List<Long> ids =
                    Collections.unmodifiableList(client % 2 == 0 ? Arrays.asList(id, null) : Arrays.asList(null, id));
            return new Invocation(INSERT, pair(config, client, ordinal), ids);
        };
    }

    /** Returns the number of a pair that only this client and its neighbour use, each once. */
    static long pair(WorkloadConfig config, int client, long ordinal) {
        return client / 2 + ordinal * ((config.clients() + 1) / 2);
    }
}
