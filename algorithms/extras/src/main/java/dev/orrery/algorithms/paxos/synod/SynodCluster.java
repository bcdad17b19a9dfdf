package dev.orrery.algorithms.paxos.synod;

import dev.orrery.algorithms.paxos.PaxosRules;
import dev.orrery.algorithms.paxos.PaxosServer;
import dev.orrery.algorithms.paxos.PaxosServer.Layout;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.time.DurationRange;
import java.util.List;

/** The servers and clients of one run. */
final class SynodCluster implements Cluster, ClusterHooks {
    private final Layout layout;
    private final DurationRange timeout;
    private final long clientRetry;
    private final PaxosRules rules;

    SynodCluster(Layout layout, DurationRange timeout, long clientRetry, PaxosRules rules) {
        this.layout = layout;
        this.timeout = timeout;
        this.clientRetry = clientRetry;
        this.rules = rules;
    }

    /** Returns the layout: the first servers are proposers, the others acceptors, at least the last one. */
    static Layout layout(List<NodeId> servers, int proposers) {
        int proposing = Math.min(proposers, servers.size() - 1);
        return new Layout(servers.subList(0, proposing), servers.subList(proposing, servers.size()));
    }

    @Override
    public Process server(Host host) {
        return PaxosServer.of(host, layout, timeout, rules);
    }

    @Override
    public Client client(Host host) {
        return new SynodClient(host, layout.proposers(), clientRetry);
    }

    /** The acceptors are interchangeable. Proposers are not, since their numbers are ordered. */
    @Override
    public List<List<NodeId>> alike() {
        return List.of(layout.acceptors());
    }
}
