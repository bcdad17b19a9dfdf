package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.algorithms.statemachine.SessionClient;
import dev.orrery.sim.Observer;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.NodeConditions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The servers, services and clients of one run. */
final class CopyCluster implements Cluster, ClusterHooks {
    private final List<NodeId> servers;
    private final Deciders deciders;
    private final CopyOptions options;
    private final long clientRetry;
    private final ConfirmedWrites confirmed = new ConfirmedWrites();
    private final NodeConditions conditions;

    /**
     * The nodes that decide a failover.
     *
     * @param kind the value of the {@code failover} option
     * @param nodes the servers, the machines of the monitors, or the lock service
     * @param needed the number of these nodes that a failover needs
     */
    record Deciders(String kind, List<NodeId> nodes, int needed) {
        static final String VOTE = "vote";
        static final String MONITORS = "monitors";
        static final String LEASE = "lease";
    }

    CopyCluster(List<NodeId> servers, Deciders deciders, CopyOptions options, long clientRetry) {
        this.servers = servers;
        this.deciders = deciders;
        this.options = options;
        this.clientRetry = clientRetry;
        String members = deciders.kind().equals(Deciders.MONITORS) ? "monitors" : "voters";
        conditions = new NodeConditions(now -> now.lackOfQuorum(deciders.nodes(), deciders.needed(), members));
    }

    @Override
    public Process server(Host host) {
        return new CopyServer(host, servers, options, confirmed, server -> switch (deciders.kind()) {
            case Deciders.MONITORS -> new Monitored(server, deciders.nodes());
            case Deciders.LEASE -> new Leased(server, deciders.nodes().get(0));
            default -> new Vote(server);
        });
    }

    @Override
    public Map<String, ProcessFactory> services() {
        Map<String, ProcessFactory> services = new LinkedHashMap<>();
        deciders.nodes().stream()
                .filter(node -> !servers.contains(node))
                .forEach(node -> services.put(
                        node.name(),
                        host -> deciders.kind().equals(Deciders.LEASE)
                                ? new LockService(host, servers, options)
                                : new Monitor(host, servers, deciders.nodes(), options)));
        return services;
    }

    @Override
    public Client client(Host host) {
        return client(host, Driver.none(host));
    }

    @Override
    public Client client(Host host, Driver driver) {
        return confirmed.watching(new SessionClient(host, driver, () -> servers, clientRetry, KeyValueStore::isRead));
    }

    @Override
    public Observer observer() {
        return Observer.all(conditions, confirmed);
    }

    @Override
    public List<Fact> facts() {
        return conditions.facts();
    }
}
