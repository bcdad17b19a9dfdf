package dev.orrery.sim;

import dev.orrery.sim.disk.DiskConfig;
import dev.orrery.sim.network.NetworkConfig;

/**
 * The configuration of a simulation's network, disks and event limits.
 *
 * @param network behaviour of the links
 * @param disk behaviour of each node's disk
 * @param stepBudget maximum number of events at one instant of virtual time, at least 1. Twice as many may be pending, 50 times as
 *     many may happen in a virtual second, and 10,000 times as many in a run. So many consecutive events of one node must be
 *     100 ns apart on average. A run that exceeds a limit ends with an exception
 */
public record SimulationConfig(NetworkConfig network, DiskConfig disk, int stepBudget) {
    /**
     * The default configuration: a reliable network, the default disk, and at most a million events per instant. All messages have the same
     * latency, so requests that are sent together also arrive together. This hides races such as stale reads. To find them, give the
     * network a variable latency.
     */
    public static final SimulationConfig DEFAULT =
            new SimulationConfig(NetworkConfig.DEFAULT, DiskConfig.DEFAULT, 1_000_000);

    /** Creates a configuration after checking the budget. */
    public SimulationConfig {
        if (stepBudget < 1) {
            throw new IllegalArgumentException("step budget must be at least 1, not " + stepBudget);
        }
    }
}
