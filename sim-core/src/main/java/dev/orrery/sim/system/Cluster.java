package dev.orrery.sim.system;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.Observer;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.exhibit.Ring;
import dev.orrery.sim.history.History;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** An instance of a system for one run. It creates the system's processes, and provides data for checks and reports after the run. */
@API(status = STABLE, since = "0.1.0")
public interface Cluster {

    /** Creates the process of a server. Called at each boot, including for servers that join during the run. */
    Process server(Host host);

    /** Creates the client library for a client. Called at each boot. */
    Client client(Host host);

    /**
     * Creates the client library for a client with a configured driver. Called at each boot. The default ignores the driver, which is right if
     * {@link SystemProvider#driverFeatures} is empty.
     */
    default Client client(Host host, Driver driver) {
        return client(host);
    }

    /**
     * Returns the services that the servers use, by node name. Their node indices follow the initial servers' indices, and faults target
     * only the {@link SystemProvider#fallibleServices}. By default there are none.
     */
    default Map<String, ProcessFactory> services() {
        return Collections.emptyMap();
    }

    /**
     * Returns whether a client or a {@linkplain SystemProvider#fallibleServices fallible service} takes part in the protocol, as a lock's
     * clients and a proxy do. A nemesis includes such nodes in its partitions and link faults. By default only the servers take part.
     */
    @API(status = API.Status.EXPERIMENTAL, since = "0.5.0")
    default boolean takesPart(NodeId node) {
        return false;
    }

    /**
     * Returns the options whose defaults have intervened to keep the run safe, each with a clause that says how. Called after a run
     * without a violation. By default there are none.
     */
    @API(status = API.Status.INTERNAL)
    default Map<String, String> safeguards() {
        return Collections.emptyMap();
    }

    /** Returns the only server that a client talks to, so that a violation can report it. The default, null, means any server. */
    default @Nullable NodeId serverOf(String client) {
        return null;
    }

    /**
     * Returns groups of interchangeable servers. An exhaustive search treats states as equal if they differ only by a permutation of such
     * servers. By default there are none.
     */
    default List<List<NodeId>> alike() {
        return List.of();
    }

    /**
     * Returns the current electorates, for systems whose membership changes during a run. An electorate is a group of servers, and a
     * decision needs a majority of each group. The default, an empty list, means a single group of all servers.
     */
    default List<List<NodeId>> electorates() {
        return List.of();
    }

    /** Returns whether the system still depends on a server whose removal it has accepted, for example because its keys are still moving. */
    @API(status = API.Status.INTERNAL)
    default boolean dependsOn(NodeId server) {
        return electorates().stream().anyMatch(group -> group.contains(server));
    }

    /** Returns an observer for the reports of processes during the run. The default ignores them. */
    default Observer observer() {
        return new Observer() {};
    }

    /**
     * Returns an observer that only collects data for {@link #exhibits}. Runs without a report, such as runs in a sweep, do not use it. The
     * default collects nothing.
     */
    default Observer recorder() {
        return new Observer() {};
    }

    /**
     * Returns the position of an operation in the order of all operations of the run, such as its index in a replicated log. Called after
     * the run. By default it is unknown.
     *
     * @param name name given by the client library ({@link Completion#goesBy})
     * @return at least 0, or {@link Witness#NOWHERE}
     */
    default long placeOf(Object name) {
        return Witness.NOWHERE;
    }

    /** Returns a function that explains outages. Called after the run. The default gives no explanation. */
    default StallReason stallReason() {
        return (from, to) -> null;
    }

    /** Returns the terms of a lock's holders in the order of acquisition, after the run. By default the system is not a lock and has none. */
    default List<LockTerm> lockTerms() {
        return List.of();
    }

    /** Returns the installed programs that the nodes execute. By default there are none. */
    default List<Binary> binaries() {
        return List.of();
    }

    /** Returns additional data for reports, after the run. By default there is none. */
    default List<Exhibit> exhibits() {
        return List.of();
    }

    /**
     * Returns the owners of keys over time, after the run; null, the default, if the servers do not partition the keys.
     *
     * @param history operations of the clients, which determine the keys of interest
     */
    default @Nullable Ring ring(History history) {
        return null;
    }

    /**
     * Returns the load of each server on a hash ring, after the run; null, the default, if the system has no ring. Thresholds and comparisons
     * use it too, so it must not depend on the {@link #recorder}.
     */
    default @Nullable LoadBalance balance() {
        return null;
    }

    /** Returns the requests to each server behind a load balancer since a virtual time in nanoseconds, after the run. By default there are none. */
    @API(status = API.Status.INTERNAL)
    default List<BackendLoad> backends(long from) {
        return List.of();
    }

    /**
     * Returns the differences between replicas at the end of a run, for a system that {@link SystemProvider#converges}.
     *
     * @param healed the connected servers; data that is missing on other servers is ignored
     */
    default List<Disagreement> disagreements(List<NodeId> healed) {
        return List.of();
    }
}
