package dev.orrery.algorithms.dynamo.load;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A counter of the requests that each server of a ring receives, and of its fair share. The requests of each period are shared by weight
 * among the servers that ran in it, so a server that joins late or is down for a while is not expected to have served the whole run.
 */
public final class RequestShares implements Observer {
    private final Map<NodeId, Share> shares = new TreeMap<>();
    private @Nullable Simulation simulation;

    /** The virtual time in nanoseconds at which the current period started. */
    private long periodFrom;

    private static final class Share {
        int weight;

        /** The requests to the running incarnation; null while the server is down. */
        @Nullable
        LongSupplier running;

        /** The requests to the running incarnation before the current period. */
        long counted;

        long requests;
        double fair;
    }

    @Override
    public void enters(Simulation observed) {
        simulation = observed;
    }

    /**
     * Starts to count for a server that boots.
     *
     * @param requests returns the server's request count, which need not start at 0
     */
    public void booted(NodeId node, int weight, LongSupplier requests) {
        long now = simulation == null ? 0 : simulation.now();
        // Thousands of servers may boot at one instant.
        if (now > periodFrom) {
            periodFrom = now;
            endPeriod();
        }
        Share share = shares.computeIfAbsent(node, first -> new Share());
        share.weight = weight;
        share.running = requests;
        share.counted = requests.getAsLong();
    }

    @Override
    public void down(NodeId node, long at) {
        Share share = shares.get(node);
        if (share != null) {
            endPeriod();
            share.running = null;
        }
    }

    private void endPeriod() {
        long requests = 0;
        long weights = 0;
        for (Share share : shares.values()) {
            if (share.running != null) {
                long received = share.running.getAsLong() - share.counted;
                share.counted += received;
                share.requests += received;
                requests += received;
                weights += share.weight;
            }
        }
        for (Share share : shares.values()) {
            share.fair += share.running == null ? 0 : (double) requests * share.weight / weights;
        }
    }

    /**
     * Returns the load of each server that has ever booted.
     *
     * @param ownership by member of the ring, the size of the hash space that it holds a replica of, in any unit
     * @param keys by member of the ring, the number of stored keys that it owns
     */
    public List<LoadBalance.Server> servers(Map<NodeId, Double> ownership, Map<NodeId, Long> keys) {
        endPeriod();
        double whole = 0;
        for (double owned : ownership.values()) {
            whole += owned;
        }
        List<LoadBalance.Server> servers = new ArrayList<>();
        for (Map.Entry<NodeId, Share> each : shares.entrySet()) {
            NodeId node = each.getKey();
            Share share = each.getValue();
            servers.add(new LoadBalance.Server(
                    node.name(),
                    share.weight,
                    ownership.containsKey(node),
                    Math.round(ownership.getOrDefault(node, 0.0) / whole * LoadBalance.WHOLE_RING),
                    keys.getOrDefault(node, 0L),
                    share.requests,
                    Math.round(share.fair)));
        }
        return servers;
    }
}
