package dev.orrery.scenarios;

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
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import dev.orrery.sim.workload.shared.Requests;
import java.util.List;

/**
 * A scenario's workload: the operations that clients invoke, and when they invoke them.
 *
 * @param provider creates the workload
 * @param load the number of clients, and the times of their requests
 * @param only the operations to execute, identified by client and number; empty to execute all
 * @param timeout the time after which a client gives up on an operation, in nanoseconds, greater than 0
 * @param keys the distribution of operations over keys
 * @param mix the frequencies of the operations
 * @param options values for the provider's options
 * @param zones the zones of the clients
 * @param driver the client driver settings: retries, timeouts and load balancing
 * @param planned operations to invoke at fixed times, in addition to the load
 */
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

    /** Copies the lists, and drops the zones that have no clients. An elastic load starts with equally many clients in each zone. */
    public WorkloadSpec {
        only = List.copyOf(only);
        planned = List.copyOf(planned);
        if (load instanceof Load.Open open && open.isElastic()) {
            int count = Math.max(1, zones.names().size());
            load = open.withClients((Load.DEFAULT_CLIENTS + count - 1) / count * count)
                    .elastic();
        }
        zones = zones.first(load.clients());
    }

    /** Returns the provider's internal extensions. */
    public WorkloadHooks hooks() {
        return WorkloadHooks.of(provider);
    }

    /** Returns this workload with only its initial clients. */
    public WorkloadSpec withFixedClients() {
        return load instanceof Load.Open open ? withLoad(open.withClients(open.clients())) : this;
    }

    /** Returns whether the system receives keys that the user supplied, which may contain secrets. */
    public boolean replaysKeys() {
        return (provider instanceof Requests requests && requests.setsOwnPace())
                || (hooks().usesKeyNames() && !keys.names().isEmpty());
    }

    /** Returns whether its requests and their arrivals allow an elastic load. */
    public boolean canBeElastic() {
        return load instanceof Load.Open open
                && open.arrival() != Load.Arrival.STAGGER
                && provider.hasIndependentRequests(options);
    }

    /** Creates a workload whose clients are not in any zone and use the system's own driver. */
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

    /** Returns this workload with another timeout, in nanoseconds. */
    public WorkloadSpec withTimeout(long other) {
        return new WorkloadSpec(provider, load, only, other, keys, mix, options, zones, driver, planned);
    }

    /** Returns this workload with another key distribution. */
    public WorkloadSpec withKeys(Keys other) {
        return new WorkloadSpec(provider, load, only, timeout, other, mix, options, zones, driver, planned);
    }

    /** Returns this workload with another operation mix. */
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
     * @param hotShare the fraction of operations on hot keys, for {@link Kind#HOTSPOT} only
     * @param names explicit key names, which override {@code kind}; empty if the keys are numbers
     * @param requests the relative number of requests for each name
     */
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

        /** Returns this distribution restricted to the given number of keys, starting with the first key. */
        public Keys first(int fewer) {
            return names.isEmpty()
                    ? new Keys(fewer, kind, hot, hotShare)
                    : named(names.subList(0, fewer), requests.subList(0, fewer));
        }

        /** The kinds of distributions, named as in YCSB. */
        public enum Kind {
            /** All keys have the same frequency. */
            UNIFORM,
            /** A few keys are very frequent, most are rare. */
            ZIPFIAN,
            /** Like zipfian, with the latest keys as the most frequent. */
            LATEST,
            /** A given fraction of operations goes to a set of hot keys. */
            HOTSPOT
        }

        /** Returns the distribution to sample keys from. */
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
