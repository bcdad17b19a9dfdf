package dev.orrery.sim.system;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;
import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.node.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The description of a system, and a factory for its clusters. Found by {@link java.util.ServiceLoader}. It must have no state, since several
 * runs may use it in parallel.
 */
@API(status = STABLE, since = "0.1.0")
public interface SystemProvider {

    /** Returns the name in scenarios, in lower case with hyphens, such as {@code raft-kv}. */
    String name();

    /** Returns a description in one or two sentences. */
    String description();

    /** Returns the options under {@code system.options}, with unique names. */
    List<Option<?>> options();

    /** Returns the operations, such as {@code read} and {@code write}. A workload can use no others. */
    List<String> operations();

    /** Returns the roles that its processes report, such as {@code leader}, for the targets of faults. */
    List<String> roles();

    /** Returns the events that its processes report, such as {@code leader-elected}, for triggers and goals. */
    List<EventType> events();

    /** Returns the checks of its processes, which run unless the scenario selects some. */
    List<Check> checks();

    /** Returns the codes with which it refuses operations, such as {@code ebusy}, with their meanings. By default there are none. */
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

    /** Features of drivers that not every system can support. */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    enum DriverFeature {
        /** Timeouts, retries, circuit breakers, and the choice of a server. */
        RETRIES,
        /** Connections that clients share. They must not depend on each other's operations, as those that wait for a lock do. */
        POOL,
        /** A leader, to which clients can send their requests directly. */
        LEADER,
        /** Repetition of slow requests on other servers. */
        HEDGING
    }

    /**
     * Returns the isolation level that its transactions have with some options, such as {@code strict-serializable}; null, the default, if it
     * has no transactions.
     */
    default @Nullable String isolationLevel(Options options) {
        return null;
    }

    /**
     * Returns the names of further checks of transactions that hold with some options, such as {@code no-stale-reads}. By default there are none.
     */
    default List<String> transactionChecks(Options options) {
        return List.of();
    }

    /** Returns whether its clients send each transaction at once, and so disregard an {@link Interaction}. By default they follow it. */
    default boolean sendsWholeTransactions() {
        return false;
    }

    /**
     * Returns the maximum difference between the clock of a server and the true time, in nanoseconds, on which its properties depend with some
     * options. By default they depend on none, and the result is {@link Long#MAX_VALUE}.
     */
    default long clockBound(Options options) {
        return Long.MAX_VALUE;
    }

    /**
     * Returns whether its replicas become equal once they are connected, so that {@link Cluster#disagreements} is checked after a heal. By
     * default it makes no such promise.
     */
    default boolean converges() {
        return false;
    }

    /**
     * Returns whether the system is made for a kind of fault, so that a hunt may draw it. By default these are all but changes of its members.
     *
     * @param fault the kind as a scenario names it, such as {@code kill} or {@code add-node}
     * @param options values for {@link #options}
     */
    default boolean tolerates(String fault, Options options) {
        return !fault.endsWith("-node");
    }

    /**
     * Returns whether the system keeps its data and stays available if one server is lost permanently, so that a hunt may kill that server
     * without restarting it. By default the system needs all of its servers.
     *
     * @param server index of the lost server, from 0
     * @param servers initial number of servers, at least 1
     * @param options values for {@link #options}
     */
    default boolean survivesLossOf(int server, int servers, Options options) {
        return false;
    }

    /**
     * Returns the reason why a number of servers cannot run with some options, each of which is valid by itself. By default any number can.
     *
     * @param servers initial number of servers, at least 1
     * @param options values for {@link #options}
     * @return a clause for the scenario's author, or null
     */
    default @Nullable String validate(int servers, Options options) {
        return null;
    }

    /** Calls {@link #validate}, under its former name. Override either method. To delegate to another provider, call this one. */
    default @Nullable String objection(int servers, Options options) {
        return validate(servers, options);
    }

    /**
     * Returns a warning about options that are valid but probably a mistake. By default there is none.
     *
     * @param options values for {@link #options}
     * @return a clause for the scenario's author, or null
     */
    default @Nullable String doubt(Options options) {
        return null;
    }

    /**
     * Returns the reason why a check fails for this system although nothing is wrong, with a cure. By default none does.
     *
     * @param check name of a check, such as {@code linearizable}
     * @return a clause for the scenario's author, or null
     */
    default @Nullable String contradiction(String check) {
        return null;
    }

    /** Returns the reason why a check fails with some options, as {@link #contradiction(String)} does for all. */
    default @Nullable String contradiction(String check, Options options) {
        return contradiction(check);
    }

    /**
     * Returns the reason why clients do not notice the slow disk of a single server, with the options that change this. By default they do.
     *
     * @param options values for {@link #options}
     * @return a clause for the scenario's author, or null
     */
    default @Nullable String hidesSlowDisk(Options options) {
        return null;
    }

    /**
     * Creates a cluster for one run.
     *
     * @param servers names of the initial servers, in order; at least one
     * @param options values for {@link #options}
     */
    Cluster cluster(List<NodeId> servers, Options options);

    /** Returns whether servers may have weights, by which they get more or less of the data. By default all are equal. */
    default boolean supportsWeights() {
        return false;
    }

    /**
     * Creates a cluster for one run as {@link #cluster(List, Options)} does, with a weight for each initial server. Called only if {@link
     * #supportsWeights}.
     *
     * @param weights weights of the initial servers, each at least 1; servers that join later have weight 1
     */
    default Cluster cluster(List<NodeId> servers, Map<NodeId, Integer> weights, Options options) {
        return cluster(servers, options);
    }

    /**
     * An event that a process reports.
     *
     * @param name name of the event, such as {@code leader-elected}
     * @param field name of its number, such as {@code term}; empty if it has none
     * @param description description of its occasion, in a sentence
     */
    @API(status = STABLE, since = "0.1.0")
    record EventType(String name, String field, String description) {}
}
