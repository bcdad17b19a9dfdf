package dev.orrery.sim.workload;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.random.KeyDistribution;
import dev.orrery.sim.system.Options;
import org.apiguardian.api.API;

/**
 * The configuration of a workload.
 *
 * @param options values of the workload's own options
 * @param clients number of clients, at least 1
 * @param keys distribution of operations over keys
 * @param mix frequency of each operation
 * @param durationNanos the virtual time at which the run ends, in nanoseconds; {@link Long#MAX_VALUE} if it is unknown
 */
@API(status = STABLE, since = "0.1.0")
public record WorkloadConfig(Options options, int clients, KeyDistribution keys, OperationMix mix, long durationNanos) {
    /** Creates the configuration for a run of unknown length. */
    public WorkloadConfig(Options options, int clients, KeyDistribution keys, OperationMix mix) {
        this(options, clients, keys, mix, Long.MAX_VALUE);
    }
}
