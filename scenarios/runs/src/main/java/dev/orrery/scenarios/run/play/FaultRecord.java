package dev.orrery.scenarios.run.play;

import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultInjector;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.IneffectiveFault;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The faults of a finished run. {@link FaultInjector} describes each component under its name.
 *
 * @param executed the faults in the order of their starts
 * @param effective the executed faults that had an effect
 * @param principals by stand-in, the client whose requests it sent
 */
public record FaultRecord(
        List<ExecutedFault> executed,
        List<ExecutedFault> effective,
        List<ExecutedFault> random,
        List<ExecutedFault> triggered,
        Map<String, String> withoutEffect,
        Map<String, String> omitted,
        List<IneffectiveFault> ineffective,
        List<String> neverFired,
        List<String> heldBack,
        List<NodeId> unhealed,
        FaultPlan executedPlan,
        List<Fault> written,
        boolean hasSoundMajority,
        long withheldAt,
        Map<String, String> principals) {
    /** Copies the state of an injector, given whether all faults have had their time. */
    static FaultRecord of(FaultInjector faults, boolean isComplete, List<NodeId> clients) {
        Map<String, String> principals = new TreeMap<>();
        clients.forEach(client -> principals.put(client.name(), faults.principal(client.name())));
        return new FaultRecord(
                faults.executed(),
                faults.effective(),
                faults.random(),
                faults.triggered(),
                faults.withoutEffect(),
                faults.omitted(),
                faults.ineffective(isComplete),
                faults.neverFired(),
                faults.heldBack(),
                faults.unhealed(),
                faults.executedPlan(),
                faults.written(),
                faults.hasSoundMajority(),
                faults.withheldAt(),
                principals);
    }

    /** Returns the client whose requests a stand-in sent. Any other name is returned unchanged. */
    public String principal(String client) {
        return principals.getOrDefault(client, client);
    }

    /** Returns the virtual nanoseconds at which the last fault with an effect ended; {@code Long.MAX_VALUE} if one is still active. */
    public long endedAt() {
        return effective.stream().mapToLong(ExecutedFault::activeUntil).max().orElse(0);
    }

    /** Returns the start of the first fault with an effect from a virtual time in nanoseconds on; {@code Long.MAX_VALUE} if there is none. */
    public long nextStart(long from) {
        return effective.stream()
                .mapToLong(ExecutedFault::at)
                .filter(at -> at >= from)
                .reduce(Long.MAX_VALUE, Math::min);
    }
}
