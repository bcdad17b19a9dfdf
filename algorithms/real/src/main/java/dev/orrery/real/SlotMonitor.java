package dev.orrery.real;

import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The load of a Redis Cluster. Clients count their requests, and a service node asks each server for its slots and keys twice a second. */
final class SlotMonitor {
    private static final long INTERVAL_NANOS = 500_000_000;

    /** The index of the first slot range in a line of {@code CLUSTER NODES}. */
    private static final int FIRST_RANGE = 8;

    private static final class Load {
        long slots;
        long keys;
        long requests;
        /** In millionths of a request. */
        long fairRequests;

        long epoch;
        final BitSet claimed = new BitSet();
    }

    private static final long MILLION = 1_000_000;

    private final List<NodeId> nodes;
    private final List<Load> loads;

    SlotMonitor(List<NodeId> nodes) {
        this.nodes = nodes;
        loads = nodes.stream().map(node -> new Load()).toList();
    }

    /** Counts a request that a server has executed. */
    void served(@Nullable NodeId server) {
        List<Load> owners = loads.stream().filter(load -> load.slots > 0).toList();
        if (server != null && !owners.isEmpty()) {
            loads.get(server.index()).requests++;
            owners.forEach(load -> load.fairRequests += MILLION / owners.size());
        }
    }

    Process process(Host host) {
        Sockets<Resp> sockets = new Sockets<>(host, nodes, Resp::parse);
        return new Process() {
            @Override
            public void start() {
                host.after("poll", INTERVAL_NANOS, () -> {
                    long deadline = host.clock().monotonic() + INTERVAL_NANOS / 2;
                    for (NodeId node : nodes) {
                        sockets.request(
                                Sockets.Endpoint.of(node, RedisConnection.PORT),
                                Resp.command("CLUSTER", "NODES") + Resp.command("DBSIZE"),
                                2,
                                deadline,
                                result -> {
                                    if (result.value() != null
                                            && result.value().stream().noneMatch(Resp::isError)) {
                                        update(
                                                loads.get(node.index()),
                                                result.value().get(0).string(),
                                                result.value().get(1).number());
                                    }
                                });
                    }
                    start();
                });
            }

            @Override
            public void receive(NodeId from, Message message) {
                sockets.receive(from, message);
            }
        };
    }

    private void update(Load load, String clusterNodes, long keys) {
        clusterNodes.lines().filter(line -> line.contains("myself,")).forEach(line -> {
            String[] words = line.split(" ", -1);
            load.epoch = Long.parseLong(words[FIRST_RANGE - 2]);
            load.claimed.clear();
            // Slots that are being migrated are listed once more, in brackets.
            Stream.of(words)
                    .skip(FIRST_RANGE)
                    .filter(word -> word.matches("\\d+(-\\d+)?"))
                    .forEach(range -> {
                        String[] ends = range.split("-", -1);
                        load.claimed.set(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]) + 1);
                    });
        });
        load.keys = keys;
        // An unreachable primary keeps its old claim, so the higher epoch decides, as in Redis.
        BitSet taken = new BitSet();
        loads.stream().sorted(Comparator.comparingLong(each -> -each.epoch)).forEach(each -> {
            long before = taken.cardinality();
            taken.or(each.claimed);
            each.slots = taken.cardinality() - before;
        });
    }

    /** Returns the load of the primaries; null if no server has reported slots. */
    @Nullable
    LoadBalance balance() {
        List<LoadBalance.Server> servers = new ArrayList<>();
        for (NodeId node : nodes) {
            Load load = loads.get(node.index());
            if (load.slots > 0 || load.requests > 0) {
                servers.add(new LoadBalance.Server(
                        node.name(),
                        1,
                        load.slots > 0,
                        load.slots * LoadBalance.WHOLE_RING / RedisConnection.SLOTS,
                        load.slots > 0 ? load.keys : 0,
                        load.requests,
                        load.fairRequests / MILLION));
            }
        }
        return servers.isEmpty() ? null : new LoadBalance("keys", servers, List.of());
    }
}
