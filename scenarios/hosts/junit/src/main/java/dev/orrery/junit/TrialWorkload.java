package dev.orrery.junit;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The workload that a test gives as a function. */
record TrialWorkload(Function<WorkloadConfig, Workload> factory, List<Check> checks)
        implements WorkloadProvider, WorkloadHooks {
    /** The maximum number of steps in the search for a legal order. */
    static final long MAX_STEPS = 2_000_000;

    /** The workload of a protocol without clients, such as gossip or an election. */
    static final TrialWorkload NONE = new TrialWorkload(
            config -> (client, ordinal, random) -> {
                throw new IllegalStateException("a trial without clients has no operations");
            },
            List.of());

    @Override
    public boolean hasClients() {
        return !equals(NONE);
    }

    @Override
    public String name() {
        return hasClients() ? "own-workload" : "none";
    }

    @Override
    public String description() {
        return "The workload defined by the test.";
    }

    /** Returns a placeholder, since the function itself chooses the operations. */
    @Override
    public OperationMix mix() {
        return new OperationMix(Map.of("any", 1L));
    }

    @Override
    public List<Check> checks(Options options) {
        return checks;
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        return factory.apply(config);
    }
}
