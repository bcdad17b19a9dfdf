package dev.orrery.algorithms.transaction.workload;

import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.workload.RotatingKeys;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.List;

/** The workload {@code rw-register} of Jepsen: transactions that read and write registers. */
public final class RwRegister extends RandomTransactions {
    /** Creates the provider. */
    public RwRegister() {
        super(
                "rw-register",
                "Transactions read and write registers, and each value is written once. Use it for stores"
                        + " without lists. list-append finds more anomalies, because a list shows the order of its writes.");
    }

    @Override
    public List<Invocation> plannable() {
        return List.of(new Invocation(TRANSACTION, null, List.of(step("w", 3L, "a1"), step("r", 3L, null))));
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        RotatingKeys keys = new RotatingKeys(config);
        return (client, ordinal, random) -> transaction(config, keys, "w", 0, client, ordinal, random);
    }
}
