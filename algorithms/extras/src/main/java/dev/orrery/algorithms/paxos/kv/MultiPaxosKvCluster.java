package dev.orrery.algorithms.paxos.kv;

import dev.orrery.algorithms.paxos.PaxosRules;
import dev.orrery.algorithms.paxos.multi.MultiPaxosOptions;
import dev.orrery.algorithms.paxos.multi.MultiPaxosServer;
import dev.orrery.algorithms.paxos.multi.MultiPaxosServer.Installation;
import dev.orrery.algorithms.paxos.multi.Quorums;
import dev.orrery.algorithms.procedure.OptimisticClient;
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
import dev.orrery.sim.system.NodeConditions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The servers and clients of one run, and the operator's record of their disks. */
final class MultiPaxosKvCluster implements Cluster, ClusterHooks {
    private final List<NodeId> servers;
    private final MultiPaxosOptions options;
    private final Quorums quorums;
    private final long clientRetry;
    private final PaxosRules rules;
    private final AgreedOrder order = new AgreedOrder();
    private final Map<NodeId, MultiPaxosServer> running = new TreeMap<>();
    private final Leadership leadership = new Leadership(this::lackOfQuorum);
    private final Set<NodeId> setUp = new TreeSet<>();

    MultiPaxosKvCluster(
            List<NodeId> servers, MultiPaxosOptions options, Quorums quorums, long clientRetry, PaxosRules rules) {
        this.servers = List.copyOf(servers);
        this.options = options;
        this.quorums = quorums;
        this.clientRetry = clientRetry;
        this.rules = rules;
    }

    @Override
    public Process server(Host host) {
        MultiPaxosServer server = new MultiPaxosServer(
                host, servers, options, quorums, rules, new KeyValueStore(), order, installation(host.self()));
        running.put(host.self(), server);
        return server;
    }

    private Installation installation(NodeId server) {
        return new Installation() {
            @Override
            public boolean isDone() {
                return setUp.contains(server);
            }

            @Override
            public void done() {
                setUp.add(server);
            }
        };
    }

    @Override
    public Client client(Host host) {
        return client(host, Driver.none(host));
    }

    @Override
    public Client client(Host host, Driver driver) {
        return new OptimisticClient(
                host, new SessionClient(host, driver, () -> servers, clientRetry, KeyValueStore::isRead));
    }

    @Override
    public Observer observer() {
        return leadership;
    }

    @Override
    public long placeOf(Object name) {
        return order.placeOf(name);
    }

    @Override
    public List<Disagreement> disagreements(List<NodeId> healed) {
        Map<NodeId, MultiPaxosServer> compared = new TreeMap<>(running);
        compared.keySet().retainAll(healed);
        // The members are fixed, so a server that was added stays idle.
        compared.keySet().retainAll(servers);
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

    private List<String> lackOfQuorum(NodeConditions now) {
        return now.lackOfQuorum(servers, Math.max(quorums.phase1(), quorums.phase2()), "acceptors");
    }
}
