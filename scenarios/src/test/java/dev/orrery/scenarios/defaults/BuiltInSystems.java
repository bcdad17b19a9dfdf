package dev.orrery.scenarios.defaults;

import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.ArrayList;
import java.util.List;

/** The simulated systems, with their workloads and the faults that they tolerate with default options and node counts. */
public final class BuiltInSystems {
    /** Faults of one server or of the network, which end by themselves. Faults that destroy synced data are in no system's model. */
    private static final List<String> FAULTS = List.of(
            "kill: {}, for: 2s",
            "stop: {}, for: 2s",
            "pause: {}, for: 2s",
            "slow: {factor: 10}, for: 2s",
            "partition: {}, for: 2s",
            "partition: {block: reject}, for: 2s",
            "clog: {}, for: 2s",
            "loss: {percent: 10%}, for: 2s",
            "duplicate: {percent: 10%}, for: 2s",
            "reorder: {percent: 10%}, for: 2s",
            "corrupt: {percent: 10%}, for: 2s",
            "delay: {by: 50ms}, for: 2s",
            "bandwidth: {rate: 64KiB/s}, for: 2s",
            "clock-skew: {by: 5s}, for: 2s",
            "clock-jump: {by: 5s}",
            "clock-drift: {by: 100000ppm}, for: 2s",
            "clock-strobe: {by: 5s, period: 100ms}, for: 2s",
            "disk-slow: {factor: 10}, for: 2s",
            "disk-stall: {}, for: 2s",
            "disk-full: {}, for: 2s",
            "disk-sync-error: {}, for: 2s",
            "disk-read-error: {}, for: 2s",
            "add-node: {}",
            "remove-node: {}",
            "replace-node: {}");

    private BuiltInSystems() {}

    /** Returns the systems that need no installed or user-supplied program. */
    public static List<SystemProvider> all() {
        return Catalog.onClassPath().systems().values().stream()
                .filter(system -> system.getClass().getName().startsWith("dev.orrery.algorithms."))
                .toList();
    }

    /** Returns the names of the workloads whose operations a system supports and whose checks it guarantees. */
    public static List<String> workloads(SystemProvider system) {
        return Catalog.onClassPath().workloads().values().stream()
                .filter(workload ->
                        system.operations().containsAll(workload.mix().parts().keySet()))
                .filter(workload -> workload.everyCheck().stream()
                        .allMatch(check -> SystemHooks.of(system).contradiction(check.name()) == null))
                .map(WorkloadProvider::name)
                .toList();
    }

    /** Returns the faults that a system tolerates one at a time. Each is an entry of {@code faults} without its braces and start time. */
    public static List<String> toleratedFaults(SystemProvider system) {
        Options options = Options.initial(system.options());
        List<String> faults = new ArrayList<>(FAULTS);
        if (system.roles().contains("leader")) {
            faults.add("kill: {role: leader}, for: 2s");
        }
        if (SystemHooks.of(system).survivesLossOf(0, SystemHooks.of(system).defaultNodes(options), options)
                || SystemHooks.of(system).grantsByMajority(options)) {
            faults.add("kill: {node: n1}");
        }
        faults.removeIf(fault -> !SystemHooks.of(system).tolerates(fault.substring(0, fault.indexOf(':')), options));
        faults.addAll(List.of("kill: {node: c1}, for: 2s", "partition: {node: c1, block: reject}, for: 2s"));
        return faults;
    }
}
