package dev.orrery.algorithms.file.fs;

import dev.orrery.algorithms.file.BlockRing;
import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.algorithms.file.FileClient;
import dev.orrery.algorithms.file.FileOptions;
import dev.orrery.algorithms.file.FileRules;
import dev.orrery.algorithms.file.MetadataServer;
import dev.orrery.algorithms.file.View;
import dev.orrery.algorithms.file.load.BlockBalance;
import dev.orrery.algorithms.file.load.FileLoad;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.algorithms.statemachine.AgreedOrder;
import dev.orrery.algorithms.statemachine.leader.Leadership;
import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.NodeConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The servers and clients of one run. */
final class RingFsCluster implements Cluster, ClusterHooks {
    /** The number of rings that are kept; earlier ones are hardly ever needed, and are computed again. */
    private static final int MAX_RINGS = 4;

    private final List<NodeId> group;
    private final List<NodeId> blockServers;
    private final RaftOptions raftOptions;
    private final FileOptions options;
    private final long clientRetryNanos;
    private final FileRules rules;
    private final AgreedOrder order = new AgreedOrder();
    private final FileLoad load = new FileLoad();
    private final BlockBalance balance = new BlockBalance();
    private final Map<NodeId, RaftServer> latest = new TreeMap<>();
    private final Leadership leadership = new Leadership(this::lackOfQuorum);
    /** The zone of each server that has ever booted. All servers know it, like the names of the others. */
    private final Map<NodeId, String> zones = new TreeMap<>();
    /** By epoch, the ring. All servers compute the same one, so it is shared. */
    private final TreeMap<Long, BlockRing> rings = new TreeMap<>();

    RingFsCluster(
            List<NodeId> servers,
            RaftOptions raftOptions,
            FileOptions options,
            long clientRetryNanos,
            FileRules rules) {
        this.group = List.copyOf(servers.subList(0, options.metadataServers()));
        this.blockServers = List.copyOf(servers.subList(options.metadataServers(), servers.size()));
        this.raftOptions = raftOptions;
        this.options = options;
        this.clientRetryNanos = clientRetryNanos;
        this.rules = rules;
    }

    private BlockRing ring(View view) {
        BlockRing ring = rings.computeIfAbsent(
                view.epoch(), epoch -> new BlockRing(view, options, node -> zones.getOrDefault(node, "")));
        if (rings.size() > MAX_RINGS) {
            rings.pollFirstEntry();
        }
        balance.used(ring);
        return ring;
    }

    @Override
    public Process server(Host host) {
        zones.put(host.self(), host.zone());
        Process server = group.contains(host.self())
                ? metadataServer(host)
                : new BlockServer(host, group, options, rules, this::ring);
        load.booted(host.self(), server);
        if (server instanceof BlockServer blockServer) {
            balance.booted(host.self(), blockServer);
        }
        return server;
    }

    private Process metadataServer(Host host) {
        MetadataServer server = new MetadataServer(host, group, blockServers, raftOptions, options, rules, order);
        latest.put(host.self(), server.raft());
        return server;
    }

    @Override
    public Client client(Host host) {
        return new FileClient(host, group, clientRetryNanos, options, rules, this::ring);
    }

    /** Returns the metadata servers, and each block server by itself, since all copies of a block may be on those that are not healed. */
    @Override
    public List<List<NodeId>> electorates() {
        List<List<NodeId>> electorates = new ArrayList<>(List.of(group));
        zones.keySet().stream()
                .filter(server -> !group.contains(server))
                .map(List::of)
                .forEach(electorates::add);
        return electorates;
    }

    @Override
    public Observer observer() {
        return Observer.all(leadership, balance.observer());
    }

    @Override
    public Observer recorder() {
        return load;
    }

    @Override
    public List<Exhibit> exhibits() {
        return load.exhibits();
    }

    @Override
    public @Nullable LoadBalance balance() {
        return balance.balance();
    }

    @Override
    public long placeOf(Object name) {
        return order.placeOf(name);
    }

    @Override
    public List<Disagreement> disagreements(List<NodeId> healed) {
        Map<NodeId, RaftServer> compared = new TreeMap<>(latest);
        compared.keySet().retainAll(healed);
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
        return now.lackOfQuorum(group, group.size() / 2 + 1, "metadata servers");
    }

    /** A block server has handed its blocks over by the time that its removal is accepted. */
    @Override
    public boolean dependsOn(NodeId server) {
        return group.contains(server);
    }
}
