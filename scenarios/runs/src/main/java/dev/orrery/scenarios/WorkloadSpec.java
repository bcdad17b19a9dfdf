package dev.orrery.scenarios;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.driver.DriverConfig;
import dev.orrery.sim.random.KeyDistribution;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.OperationId;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.PlannedOperation;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The operations of the clients.
 *
 * @param provider creates the workload
 * @param load the number of clients, and the times of their requests
 * @param only the operations to execute, by client and number, while all others are skipped; empty to execute all
 * @param timeout the time after which a client gives up an operation, in nanoseconds, more than 0
 * @param keys the distribution of operations over keys
 * @param mix the frequencies of the operations
 * @param options values for the provider's options
 * @param zones the zones of the clients
 * @param driver the clients' driver: retries, timeouts and the choice of servers
 * @param planned operations at given times, in addition to those of the load
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record WorkloadSpec(
        WorkloadProvider provider,
        Load load,
        List<OperationId> only,
        long timeout,
        Keys keys,
        OperationMix mix,
        Options options,
        ClientZones zones,
        DriverConfig driver,
        List<PlannedOperation> planned) {

    /** Keeps copies of the lists, and the zones of the existing clients only. */
    public WorkloadSpec {
        only = List.copyOf(only);
        planned = List.copyOf(planned);
        zones = zones.first(load.clients());
    }

    /** Creates a workload of clients that are in no zone, with the system's own driver. */
    public WorkloadSpec(
            WorkloadProvider provider,
            Load load,
            List<OperationId> only,
            long timeout,
            Keys keys,
            OperationMix mix,
            Options options) {
        this(provider, load, only, timeout, keys, mix, options, ClientZones.NONE, DriverConfig.DEFAULT, List.of());
    }

    /** Returns this workload with another load. */
    public WorkloadSpec withLoad(Load other) {
        return new WorkloadSpec(provider, other, only, timeout, keys, mix, options, zones, driver, planned);
    }

    /** Returns this workload with other operations to execute; an empty list executes all. */
    public WorkloadSpec withOnly(List<OperationId> other) {
        return new WorkloadSpec(provider, load, other, timeout, keys, mix, options, zones, driver, planned);
    }

    /** Returns this workload with another distribution over keys. */
    public WorkloadSpec withKeys(Keys other) {
        return new WorkloadSpec(provider, load, only, timeout, other, mix, options, zones, driver, planned);
    }

    /** Returns this workload with other frequencies of operations. */
    public WorkloadSpec withMix(OperationMix other) {
        return new WorkloadSpec(provider, load, only, timeout, keys, other, options, zones, driver, planned);
    }

    /** Returns this workload with other options. */
    public WorkloadSpec withOptions(Options other) {
        return new WorkloadSpec(provider, load, only, timeout, keys, mix, other, zones, driver, planned);
    }

    /** Returns this workload with clients in other zones. */
    public WorkloadSpec withZones(ClientZones other) {
        return new WorkloadSpec(provider, load, only, timeout, keys, mix, options, other, driver, planned);
    }

    /** Returns this workload with another driver. */
    public WorkloadSpec withDriver(DriverConfig other) {
        return new WorkloadSpec(provider, load, only, timeout, keys, mix, options, zones, other, planned);
    }

    /** Returns this workload with other planned operations. */
    public WorkloadSpec withPlanned(List<PlannedOperation> other) {
        return new WorkloadSpec(provider, load, only, timeout, keys, mix, options, zones, driver, other);
    }

    /**
     * Creates the workload of a run.
     *
     * @param durationNanos the length of the run in virtual nanoseconds
     */
    public Workload workload(long durationNanos) {
        return provider.workload(new WorkloadConfig(options, load.clients(), keys.distribution(), mix, durationNanos));
    }

    /**
     * The distribution of operations over keys.
     *
     * @param count the number of keys, at least 1
     * @param kind the kind of distribution
     * @param hot the number of hot keys, for {@link Kind#HOTSPOT} only
     * @param hotShare the share of operations on hot keys, for {@link Kind#HOTSPOT} only
     * @param names the keys themselves, which replace the kind of distribution; empty if the keys are numbers
     * @param requests the relative number of requests for each name
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public record Keys(int count, Kind kind, int hot, Probability hotShare, List<String> names, List<Long> requests) {
        /** Copies the lists. */
        public Keys {
            names = List.copyOf(names);
            requests = List.copyOf(requests);
        }

        /** Creates a distribution over numbered keys. */
        public Keys(int count, Kind kind, int hot, Probability hotShare) {
            this(count, kind, hot, hotShare, List.of(), List.of());
        }

        /** Creates a distribution over named keys, with the relative number of requests for each. */
        public static Keys named(List<String> names, List<Long> requests) {
            return new Keys(names.size(), Kind.UNIFORM, 1, Probability.percent(80), names, requests);
        }

        /** Returns the distribution over the first keys only. */
        public Keys first(int fewer) {
            return names.isEmpty()
                    ? new Keys(fewer, kind, hot, hotShare)
                    : named(names.subList(0, fewer), requests.subList(0, fewer));
        }

        /** The kinds of distributions, named as in YCSB. */
        @API(status = EXPERIMENTAL, since = "0.3.0")
        public enum Kind {
            /** All keys have the same frequency. */
            UNIFORM,
            /** A few keys are very frequent, most are rare. */
            ZIPFIAN,
            /** Like zipfian, with the latest keys as the most frequent. */
            LATEST,
            /** A given share of operations goes to a set of hot keys. */
            HOTSPOT
        }

        /** Returns the distribution to draw from. */
        public KeyDistribution distribution() {
            if (!names.isEmpty()) {
                return KeyDistribution.named(names, requests);
            }
            return switch (kind) {
                case UNIFORM -> KeyDistribution.uniform(count);
                case ZIPFIAN -> KeyDistribution.zipfian(count);
                case LATEST -> KeyDistribution.latest(count);
                case HOTSPOT -> KeyDistribution.hotspot(count, hot, hotShare);
            };
        }
    }
}
