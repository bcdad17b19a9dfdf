package dev.orrery.sim.system;

import dev.orrery.sim.node.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The internal extensions of a {@link SystemProvider}, with which the bundled systems describe their drivers, transactions, locks and limits. */
public interface SystemHooks {
    /** The defaults of all hooks. */
    SystemHooks DEFAULTS = new SystemHooks() {};

    /** Returns the hooks that a provider implements, or else the defaults. */
    static SystemHooks of(SystemProvider provider) {
        return provider instanceof SystemHooks hooks ? hooks : DEFAULTS;
    }

    /**
     * Returns the error codes with which the system rejects operations, such as {@code ebusy}, with their meanings. By default there are
     * none.
     */
    default Map<String, String> errors() {
        return Collections.emptyMap();
    }

    /**
     * Returns the features of {@link dev.orrery.sim.driver.DriverConfig} that its clients support. By default there are none, and scenarios
     * cannot configure the driver.
     */
    default Set<DriverFeature> driverFeatures() {
        return Collections.emptySet();
    }

    /** Driver features that not every system can support. */
    enum DriverFeature {
        /** Timeouts, retries, circuit breakers, and load balancing. */
        RETRIES,
        /** Connection pooling. Clients must not depend on each other's operations, as clients that wait for a lock do. */
        POOL,
        /** A leader, to which clients can send their requests directly. */
        LEADER,
        /** Hedging, which also sends slow requests to other servers. */
        HEDGING
    }

    /**
     * Returns the isolation level that its transactions have with the given options, such as {@code strict-serializable}; null, the
     * default, if it has no transactions.
     */
    default @Nullable String isolationLevel(Options options) {
        return null;
    }

    /**
     * Returns the names of additional transaction checks that hold with the given options, such as {@code no-stale-reads}. By default there
     * are none.
     */
    default List<String> transactionChecks(Options options) {
        return List.of();
    }

    /**
     * Returns whether its clients send each transaction as a whole, and therefore ignore its {@link Interaction}. By default they follow
     * it.
     */
    default boolean sendsWholeTransactions() {
        return false;
    }

    /**
     * Returns the maximum clock error that the system's guarantees tolerate with the given options, in nanoseconds between a server's clock
     * and true time. The default, {@link Long#MAX_VALUE}, means that they do not depend on clocks.
     */
    default long clockBound(Options options) {
        return Long.MAX_VALUE;
    }

    /**
     * Returns whether the system is designed to tolerate a kind of fault, so that a hunt may inject it. By default, the system tolerates
     * all faults except membership changes.
     *
     * @param fault the kind as written in a scenario, such as {@code kill} or {@code add-node}
     * @param options values for {@link SystemProvider#options}
     */
    default boolean tolerates(String fault, Options options) {
        return !fault.endsWith("-node");
    }

    /**
     * Returns whether the system's safety depends on its timing with the given options, as with a lock without fencing. A hunt then chooses no
     * {@linkplain Option.AnyDuration durations} for the system or the workload. The default is false.
     */
    default boolean reliesOnTiming(Options options) {
        return false;
    }

    /**
     * Returns whether the system keeps its data and stays available if one server is lost permanently, so that a hunt may kill that server
     * without restarting it. By default the system needs all of its servers.
     *
     * @param server index of the lost server, from 0
     * @param servers initial number of servers, at least 1
     * @param options values for {@link SystemProvider#options}
     */
    default boolean survivesLossOf(int server, int servers, Options options) {
        return false;
    }

    /** Returns the number of servers in a scenario that specifies none, without the {@linkplain #hasResource resource}. The default is 5. */
    default int defaultNodes(Options options) {
        return 5;
    }

    /**
     * Returns whether the last node is the resource that a lock protects. The resource is in no quorum, and random targets never select it.
     * The server counts and lists that the other methods receive include it. By default there is no resource.
     */
    default boolean hasResource() {
        return false;
    }

    /**
     * Returns whether a system with a {@linkplain #hasResource resource} is available while a majority of the other nodes is. The default
     * is false.
     */
    default boolean grantsByMajority(Options options) {
        return false;
    }

    /**
     * Returns a warning about options that are valid but probably a mistake. By default there is none.
     *
     * @param options values for {@link SystemProvider#options}
     * @return a clause for the scenario's author, or null
     */
    default @Nullable String doubt(Options options) {
        return null;
    }

    /**
     * Returns the reason why a check fails for this system even without a bug, with a suggested fix. The default returns null.
     *
     * @param check name of a check, such as {@code linearizable}
     * @return a clause for the scenario's author, or null
     */
    default @Nullable String contradiction(String check) {
        return null;
    }

    /** Returns the reason why a check fails with the given options. {@link #contradiction(String)} covers failures with any options. */
    default @Nullable String contradiction(String check, Options options) {
        return contradiction(check);
    }

    /**
     * Returns whether the system may provide the data for a kind of metric. If not, validation warns about thresholds on that metric. The
     * default is true.
     *
     * @param metric {@code writes-lost}, {@code replica-lag}, {@code several-leaders}, {@code hit-rate}, or {@code balance} for all metrics of a hash ring
     */
    default boolean reports(String metric, Options options) {
        return true;
    }

    /**
     * Returns the names of the {@link Cluster#services} that can fail, such as a lock service. Faults can target them by name, and a partition
     * separates them from the servers that it isolates. By default there are none.
     *
     * @param servers initial number of servers, at least 1
     * @param options values for {@link SystemProvider#options}
     */
    default List<String> fallibleServices(int servers, Options options) {
        return List.of();
    }

    /** Returns whether servers may have weights, which determine how much of the data they get. By default all are equal. */
    default boolean supportsWeights() {
        return false;
    }

    /** Returns the name of a chosen option that has an effect only on clients in a zone with servers. By default there is none. */
    default @Nullable String optionForZones(Options options) {
        return null;
    }

    /** Validates the servers' names and weights, as {@link SystemProvider#validate} does for their number. The default accepts any servers. */
    default @Nullable String validateWeights(Map<NodeId, Integer> weights, Options options) {
        return null;
    }

    /**
     * Creates a cluster for one run as {@link SystemProvider#cluster(List, Options)} does, with a weight for each initial server. Called only if {@link
     * #supportsWeights}.
     *
     * @param weights weights of the initial servers, each at least 1; servers that join later have weight 1
     */
    default Cluster cluster(List<NodeId> servers, Map<NodeId, Integer> weights, Options options) {
        throw new UnsupportedOperationException("this system has no weights");
    }

    /** Returns what an operation does with a lock, or null. By default, the operations have the steps' names in lower case. */
    default @Nullable LockStep lockStep(String f) {
        return switch (f) {
            case "acquire" -> LockStep.ACQUIRE;
            case "try" -> LockStep.TRY;
            case "extend" -> LockStep.EXTEND;
            case "release" -> LockStep.RELEASE;
            default -> null;
        };
    }

    /** Returns whether a check examines a feature that these options switch off, so that a summary need not count it. By default, none does. */
    default boolean isSwitchedOff(String check, Options options) {
        return false;
    }

    /**
     * Returns whether its servers pass a partition by not needing each other. A partition then takes place even if it blocks no message. By
     * default, it must block one.
     */
    default boolean mayIgnorePartitions() {
        return false;
    }

    /** Returns whether these options select a user's classes, on which results then depend. By default, they do not. */
    default boolean usesPlugins(Options options) {
        return false;
    }

    /**
     * Returns whether the scenario's workload drives the system, as it does by default. Otherwise the system brings a test that sends the
     * requests and decides when they end, so there is no load to vary, to shrink or to continue after the duration.
     */
    default boolean hasBuiltInClients() {
        return true;
    }

    /** Returns whether the servers are unmodified Linux programs. By default, they are not. */
    default boolean runsPrograms() {
        return false;
    }

    /** Returns whether each run takes seconds, so that a search must get by with few runs. By default, runs are fast. */
    default boolean hasSlowRuns() {
        return false;
    }

    /** Returns whether a fault of one server is also a fair test of any other server, as it is by default. */
    default boolean hasInterchangeableServers() {
        return true;
    }

    /** Returns whether a correct system also passes if shrinking makes a fault earlier or more severe, as it does by default. */
    default boolean allowsHarsherFaults() {
        return true;
    }

    /** Returns the directory whose files the programs read during a run, and which may have changed since. By default there is none. */
    default Optional<String> projectDirectory() {
        return Optional.empty();
    }

    /** Returns the checksums of the files that the programs can read, by their paths relative to the {@link #projectDirectory}. */
    default Map<String, String> projectChecksums() {
        return Collections.emptyMap();
    }
}
