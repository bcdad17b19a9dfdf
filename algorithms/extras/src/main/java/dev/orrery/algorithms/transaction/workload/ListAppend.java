package dev.orrery.algorithms.transaction.workload;

import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.workload.RotatingKeys;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.List;

/** The workload {@code list-append} of Jepsen: transactions that append elements to lists, and read whole lists. */
public final class ListAppend extends RandomTransactions {
    private static final Option<Long> MAX_APPENDS = Option.count(
            "appends-per-key",
            32,
            1,
            100_000,
            "Approximate list length at which a new key replaces a list, which keeps reads small. writes-per-key overrides it.");

    /** Creates the provider. */
    public ListAppend() {
        super(
                "list-append",
                "Transactions append to lists and read them. Each element is appended once, so a list shows the order of its"
                        + " transactions, and nearly every anomaly becomes visible.",
                MAX_APPENDS);
    }

    @Override
    public List<Invocation> plannable() {
        return List.of(new Invocation(TRANSACTION, null, List.of(step("append", 3L, "a1"), step("r", 3L, null))));
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        RotatingKeys keys = new RotatingKeys(config);
        return (client, ordinal, random) -> transaction(
                config, keys, "append", keys.rotates() ? 0 : firstKey(config, ordinal), client, ordinal, random);
    }

    /** Returns the first of the keys in use, which all clients replace at about the same time. */
    private static long firstKey(WorkloadConfig config, long ordinal) {
        long steps = ordinal * config.clients() * (1 + config.options().get(MAX_STEPS)) / 2;
        long appends = steps * (100 - config.options().get(READS)) / 100;
        int keys = config.keys().count();
        return appends / (config.options().get(MAX_APPENDS) * keys) * keys;
    }
}
