package dev.orrery.algorithms.raft.kv;

import dev.orrery.algorithms.raft.Configuration;
import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.sim.node.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The servers of one Raft cluster during a run, as its clients and its operator see them. */
public final class RaftRoster {
    /** The latest incarnation of each server, which may have crashed. */
    final Map<NodeId, RaftServer> latest = new TreeMap<>();

    private final List<NodeId> servers;

    /** Creates the roster of the initial servers. */
    public RaftRoster(List<NodeId> servers) {
        this.servers = List.copyOf(servers);
    }

    /** Records a new incarnation, and returns it. */
    public RaftServer booted(NodeId node, RaftServer server) {
        latest.put(node, server);
        return server;
    }

    /** Returns the initial servers and those that have joined. */
    public List<NodeId> allServers() {
        if (latest.size() <= servers.size()) {
            return servers;
        }
        Set<NodeId> known = new TreeSet<>(servers);
        known.addAll(latest.keySet());
        return List.copyOf(known);
    }

    /**
     * Returns the voters of the latest committed configuration and of all later ones in any log, since one of those may be committed
     * without any server knowing it yet.
     */
    public List<List<NodeId>> electorates() {
        long committed = 0;
        for (RaftServer server : latest.values()) {
            committed = Math.max(committed, server.committedConfiguration().version());
        }
        Set<List<NodeId>> electorates = new LinkedHashSet<>();
        for (RaftServer server : latest.values()) {
            Configuration configuration = server.configuration();
            if (configuration.version() >= committed) {
                electorates.add(configuration.voters());
                if (!configuration.outgoing().isEmpty()) {
                    electorates.add(configuration.outgoing());
                }
            }
        }
        return List.copyOf(electorates);
    }
}
