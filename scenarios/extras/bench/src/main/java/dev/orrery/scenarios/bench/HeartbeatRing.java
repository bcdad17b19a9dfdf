package dev.orrery.scenarios.bench;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.random.Seed;
import java.util.List;

/** Nodes in a ring that send a heartbeat to both neighbours every 50 ms, and do nothing else. */
final class HeartbeatRing {
    private static final long INTERVAL = 50_000_000;

    private HeartbeatRing() {}

    private record Heartbeat(long number) implements Message {}

    static Work among(int nodes) {
        Simulation simulation = new Simulation(new Seed(42), SimulationConfig.DEFAULT);
        List<NodeId> ring = BareCluster.ids(nodes);
        for (int i = 0; i < nodes; i++) {
            NodeId left = ring.get((i + nodes - 1) % nodes);
            NodeId right = ring.get((i + 1) % nodes);
            simulation.add(ring.get(i).name(), host -> new Neighbour(host, left, right));
        }
        return events -> {
            long before = simulation.digest().events();
            while (simulation.digest().events() - before < events) {
                simulation.runUntil(simulation.now() + INTERVAL);
            }
            return simulation.digest().events() - before;
        };
    }

    private static final class Neighbour implements Process {
        private final Host host;
        private final NodeId left;
        private final NodeId right;
        private final Timer timer;
        private long number;

        Neighbour(Host host, NodeId left, NodeId right) {
            this.host = host;
            this.left = left;
            this.right = right;
            this.timer = host.timer("heartbeat", this::beat);
        }

        /** Starts at a random time, so that the nodes are not synchronized. */
        @Override
        public void start() {
            timer.set(host.random().between(1, INTERVAL));
        }

        private void beat() {
            Message heartbeat = new Heartbeat(number++);
            host.send(left, heartbeat);
            host.send(right, heartbeat);
            timer.set(INTERVAL);
        }

        @Override
        public void receive(NodeId from, Message message) {}
    }
}
