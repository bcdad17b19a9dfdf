package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.multiraft.GroupLeaders;
import dev.orrery.algorithms.multiraft.Groups;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** The servers and clients of one run of {@code raft-txn} with timestamps. */
public final class TimestampCluster implements Cluster, ClusterHooks {
    private final Groups groups;
    private final List<NodeId> servers;
    private final RaftOptions raft;
    private final TimestampOptions options;
    private final TimestampRules rules;
    private final ToIntFunction<@Nullable Object> owners;
    private final Map<NodeId, TimestampServer> latest = new TreeMap<>();
    private final GroupLeaders leaders;

    /**
     * Creates the cluster of one run.
     *
     * @param owners returns the group that stores a key
     * @param mutant code of a planted bug, or {@code none}
     */
    public TimestampCluster(
            Groups groups,
            List<NodeId> servers,
            RaftOptions raft,
            TimestampOptions options,
            ToIntFunction<@Nullable Object> owners,
            String mutant) {
        this.groups = groups;
        this.servers = List.copyOf(servers);
        this.raft = raft;
        this.options = options;
        this.owners = owners;
        leaders = new GroupLeaders(groups);
        rules = TimestampMutants.ALL.rules(mutant);
    }

    @Override
    public Process server(Host host) {
        TimestampServer server = new TimestampServer(
                host,
                groups,
                raft,
                options,
                rules,
                owners,
                (group, leads) -> leaders.changed(group, host.self(), leads));
        latest.put(host.self(), server);
        return server;
    }

    @Override
    public Client client(Host host) {
        return new TimestampClient(host, servers, options.resendNanos(), rules);
    }

    @Override
    public List<List<NodeId>> electorates() {
        return groups.all();
    }

    @Override
    public Observer observer() {
        return leaders.observer();
    }

    /** Names the groups that had no leader. */
    @Override
    public List<Fact> facts() {
        return leaders.facts();
    }

    /** Returns the transactions that still have write intents. */
    @Override
    public List<Disagreement> disagreements(List<NodeId> healed) {
        List<Disagreement> forgotten = new ArrayList<>();
        latest.forEach((node, server) -> {
            if (healed.contains(node)) {
                server.leaders()
                        .forEach(leader -> leader.unsettled().forEach((transaction, age) -> {
                            long since = Math.max(0, leaders.now() - age);
                            forgotten.add(new Disagreement(null, node + " has intents of " + transaction, since)
                                    .ofKind("unresolved-intents"));
                        }));
            }
        });
        return forgotten;
    }
}
