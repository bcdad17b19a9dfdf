package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.multiraft.GroupLeaders;
import dev.orrery.algorithms.multiraft.Groups;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The groups and clients of one run of {@code raft-txn}. */
final class GroupCluster implements Cluster, ClusterHooks {
    private final Groups groups;
    private final List<NodeId> servers;
    private final RaftOptions raft;
    private final Database database;
    private final Map<NodeId, GroupServer> latest = new TreeMap<>();
    private final GroupLeaders leaders;
    private final LockReport report;

    GroupCluster(Groups groups, List<NodeId> servers, RaftOptions raft, DbOptions options, DbRules rules) {
        this.groups = groups;
        this.servers = List.copyOf(servers);
        this.raft = raft;
        leaders = new GroupLeaders(groups);
        report = new LockReport(leaders::now);
        KeyOwners owners =
                new KeyOwners(groups.all().stream().map(group -> group.get(0)).toList());
        database = new Database(options, rules, owners, report);
    }

    @Override
    public Process server(Host host) {
        if (groups.on(host.self()).isEmpty()) {
            return new Idle(host);
        }
        GroupServer server = new GroupServer(
                host, groups, raft, database, (group, leads) -> leaders.changed(group, host.self(), leads));
        latest.put(host.self(), server);
        return server;
    }

    @Override
    public Client client(Host host) {
        return new DbClient(host, servers, database.options().resendNanos());
    }

    @Override
    public List<List<NodeId>> electorates() {
        return groups.all();
    }

    @Override
    public Observer observer() {
        return leaders.observer();
    }

    @Override
    public StallReason stallReason() {
        return report::reasonBetween;
    }

    @Override
    public List<Fact> facts() {
        return leaders.facts();
    }

    @Override
    public Observer recorder() {
        return report;
    }

    @Override
    public List<Exhibit> exhibits() {
        return report.exhibits();
    }

    /** Returns the locks that the leaders of groups still hold. */
    @Override
    public List<Disagreement> disagreements(List<NodeId> healed) {
        List<Disagreement> forgotten = new ArrayList<>();
        latest.forEach((node, server) -> {
            if (healed.contains(node)) {
                DbCluster.addLocks(forgotten, node, server.engine(), leaders.now());
            }
        });
        return forgotten;
    }

    /** A server that was added later. The groups have fixed members, so it is none. */
    private record Idle(Host host) implements Process {
        @Override
        public void start() {
            host.role("idle");
        }

        @Override
        public void receive(NodeId from, Message message) {}
    }
}
