package dev.orrery.scenarios.bench;

import dev.orrery.sim.Scrutiny;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.util.List;

/** A ring of n nodes with n messages in transit: a node that receives one sends one to its neighbour. */
final class MessageRing {
    private static final long MEAN_LATENCY = 1_000_000;
    private static final int TRACED_EVENTS = 100_000;
    static final Distribution LATENCY = Distribution.exponential(MEAN_LATENCY);
    static final SimulationConfig CONFIG = BareCluster.config(LATENCY);

    private MessageRing() {}

    private record Ball(int round) implements Message {}

    /** Uses the nodes and the network of the simulator, with a digest. */
    static Work simulated(int nodes) {
        return simulated(nodes, Scrutiny.DEFAULT);
    }

    /** Uses the simulator, and keeps the last events in memory. */
    static Work traced(int nodes) {
        return simulated(nodes, Scrutiny.DEFAULT.tracing(TRACED_EVENTS));
    }

    private static Work simulated(int nodes, Scrutiny scrutiny) {
        Simulation simulation = new Simulation(new Seed(42), CONFIG, scrutiny);
        List<NodeId> ring = BareCluster.ids(nodes);
        for (int i = 0; i < nodes; i++) {
            NodeId next = ring.get((i + 1) % nodes);
            simulation.add(ring.get(i).name(), host -> new Player(host, next));
        }
        return events -> {
            long before = simulation.digest().events();
            long duration = Math.max(1, events * MEAN_LATENCY / nodes);
            simulation.runUntil(simulation.now() + duration);
            return simulation.digest().events() - before;
        };
    }

    /** Uses the minimal heap: a node is a number, and a message is a number in the order of events. */
    static Work minimal(int nodes) {
        MinimalHeap heap = new MinimalHeap(nodes);
        RandomStream random = new RandomStream(42);
        long[] scheduled = {0};
        int[] received = new int[nodes];
        for (int i = 0; i < nodes; i++) {
            heap.add(LATENCY.sample(random), order(scheduled[0]++, i));
        }
        return events -> {
            for (long i = 0; i < events; i++) {
                int node = (int) (heap.order() & 0xFFFF);
                received[node]++;
                int next = node + 1 == nodes ? 0 : node + 1;
                heap.replaceFirst(heap.time() + LATENCY.sample(random), order(scheduled[0]++, next));
            }
            return events;
        };
    }

    private static long order(long sequence, int node) {
        return sequence << 16 | node;
    }

    private static final class Player implements Process {
        private final Host host;
        private final NodeId next;

        Player(Host host, NodeId next) {
            this.host = host;
            this.next = next;
        }

        @Override
        public void start() {
            // Delayed until all nodes exist.
            host.after("serve", 0, () -> host.send(next, new Ball(0)));
        }

        @Override
        public void receive(NodeId from, Message message) {
            host.send(next, new Ball(((Ball) message).round() + 1));
        }
    }
}
