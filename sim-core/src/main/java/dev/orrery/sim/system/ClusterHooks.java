package dev.orrery.sim.system;

import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Fact;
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
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The internal extensions of a {@link Cluster}, with which the bundled systems support drivers, describe their membership, and provide data for reports. */
public interface ClusterHooks {
    /** The defaults of all hooks. */
    ClusterHooks DEFAULTS = new ClusterHooks() {};

    /** Returns the hooks that a cluster implements, or else the defaults. */
    static ClusterHooks of(Cluster cluster) {
        return cluster instanceof ClusterHooks hooks ? hooks : DEFAULTS;
    }

    /**
     * Creates the client library for a client with a configured driver. Called at each boot. The default is null, which is right
     * if {@link SystemHooks#driverFeatures} is empty.
     */
    default @Nullable Client client(Host host, Driver driver) {
        return null;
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

    /** Returns whether all servers that elect a leader elect the same leader. By default, at most one electorate may have several servers. */
    default boolean isOneGroup() {
        return electorates().stream().filter(group -> group.size() > 1).count() <= 1;
    }

    /** Returns whether the system still depends on a server whose removal it has accepted, for example because its keys are still moving. */
    default boolean dependsOn(NodeId server) {
        return electorates().stream().anyMatch(group -> group.contains(server));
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

    /** Returns the facts that the system recorded about its outages, after the run. By default there are none. */
    default List<Fact> facts() {
        return List.of();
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

    /** Returns the requests that a load balancer sent to each server in a period of virtual nanoseconds. By default there are none. */
    default List<BackendLoad> backends(long from, long until) {
        return List.of();
    }
}
