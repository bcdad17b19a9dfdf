package dev.orrery.algorithms.raft.kv;

import dev.orrery.algorithms.procedure.OptimisticClient;
import dev.orrery.algorithms.raft.Configuration;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions.ReadMode;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.algorithms.statemachine.AgreedOrder;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.algorithms.statemachine.SessionClient;
import dev.orrery.algorithms.statemachine.leader.Leadership;
import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The servers and clients of one run. */
final class RaftKvCluster implements Cluster, ClusterHooks {
    private final List<NodeId> servers;
    private final RaftOptions options;
    private final long clientRetry;
    private final RaftRules rules;
    private final AgreedOrder order = new AgreedOrder();
    private final RaftRoster roster;

    private final Leadership leadership;

    RaftKvCluster(List<NodeId> servers, RaftOptions options, long clientRetry, RaftRules rules) {
        this.servers = List.copyOf(servers);
        this.options = options;
        this.clientRetry = clientRetry;
        this.rules = rules;
        roster = new RaftRoster(servers);
        leadership = new Leadership(now -> electorates().stream()
                .flatMap(voters -> now.lackOfQuorum(voters, voters.size() / 2 + 1, "voters").stream())
                .toList());
    }

    @Override
    public Process server(Host host) {
        return roster.booted(host.self(), new RaftServer(host, servers, options, rules, new KeyValueStore(), order));
    }

    @Override
    public Client client(Host host) {
        return client(host, Driver.none(host));
    }

    @Override
    public Client client(Host host, Driver driver) {
        SessionClient session = new SessionClient(host, driver, roster::allServers, clientRetry, KeyValueStore::isRead);
        if (options.reads().mode() == ReadMode.LOCAL) {
            session.skipNumberAfterRetry();
        }
        return new OptimisticClient(host, session);
    }

    @Override
    public List<List<NodeId>> electorates() {
        return roster.electorates();
    }

    @Override
    public Observer observer() {
        return leadership;
    }

    @Override
    public long placeOf(Object name) {
        return order.placeOf(name);
    }

    /** Compares the members of the latest committed configuration. */
    @Override
    public List<Disagreement> disagreements(List<NodeId> healed) {
        Configuration configuration = roster.latest.values().stream()
                .map(RaftServer::committedConfiguration)
                .max(Comparator.comparingLong(Configuration::version))
                .orElseThrow();
        Map<NodeId, RaftServer> compared = new TreeMap<>(roster.latest);
        compared.keySet().retainAll(healed);
        compared.keySet().retainAll(configuration.members());
        return leadership.laggards(compared);
    }

    @Override
    public StallReason stallReason() {
        return leadership.stallReason();
    }

    @Override
    public List<Fact> facts() {
        return leadership.facts();
    }
}
