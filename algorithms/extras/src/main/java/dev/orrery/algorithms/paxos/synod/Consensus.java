package dev.orrery.algorithms.paxos.synod;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.List;

/** The workload {@code consensus}: clients propose distinct values, and receive the chosen one. */
public final class Consensus implements WorkloadProvider, WorkloadHooks {
    static final String PROPOSE = "propose";

    @Override
    public String name() {
        return "consensus";
    }

    @Override
    public String description() {
        return "Clients propose distinct values, and all receive the same chosen value.";
    }

    @Override
    public OperationMix mix() {
        return OperationMix.of(PROPOSE, 1);
    }

    @Override
    public List<Invocation> plannable() {
        return List.of(new Invocation(PROPOSE, null, 7L));
    }

    @Override
    public List<Check> checks(Options options) {
        return List.of(new Check.OnHistory(
                "consensus",
                "All clients receive the same value, which was proposed before the first response (Lamport, Paxos"
                        + " Made Simple, 2001, §2.1). A violation means that two values were chosen, or that the"
                        + " chosen value was never proposed.",
                ConsensusCheck::new));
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
    public Workload workload(WorkloadConfig config) {
        return new Workload() {
            @Override
            public Invocation next(int client, long ordinal, RandomStream random) {
                return new Invocation(PROPOSE, null, 1 + client + ordinal * config.clients());
            }
        };
    }
}
