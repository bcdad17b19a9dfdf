package dev.orrery.scenarios.study.consensus;

import dev.orrery.scenarios.bench.BareCluster;
import dev.orrery.sim.MessageTraffic;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.disk.DiskConfig;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.KeyDistribution;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.Clients;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.WorkloadConfig;
import dev.orrery.sim.workload.register.Register;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the messages and the latency of one kind of operation under a stable leader. Heartbeats are so rare that
 * none occurs during the measurement.
 */
final class OperationCostTrial {
    private static final long MS = 1_000_000;
    static final long SECOND = 1_000 * MS;
    static final long LATENCY = MS;
    private static final long THINK_TIME = 20 * MS;
    private static final Distribution NO_TIME = Distribution.constant(0);
    static final Map<String, String> RARE_HEARTBEATS = Map.of("election-timeout", "100s..200s", "heartbeat", "40s");

    static final SimulationConfig WORLD = world(LATENCY);

    private final Simulation simulation;
    private final Cluster cluster;
    private boolean hasLeader;

    /**
     * The measured cost of an operation.
     *
     * @param messages the number of messages between servers per operation
     * @param delays the median time between request and response at the leader, in message latencies
     */
    record Cost(double messages, double delays) {}

    OperationCostTrial(Seed seed, MeasuredOperation measured, int servers) {
        simulation = new Simulation(seed, WORLD);
        Map<String, String> options = new LinkedHashMap<>(RARE_HEARTBEATS);
        options.putAll(measured.options());
        simulation.observe(new Observer() {
            @Override
            public void role(NodeId node, String role, long at) {
                hasLeader |= role.equals("leader");
            }
        });
        cluster = BareCluster.start(simulation, measured.system(), servers, options, name -> false);
        while (!hasLeader) {
            simulation.runUntil(simulation.now() + SECOND);
        }
    }

    /** Starts the clients, and measures after they have found the leader. */
    Cost measure(String f, int clients) {
        Register register = new Register();
        WorkloadConfig workload = new WorkloadConfig(
                Options.initial(register.options()),
                clients,
                KeyDistribution.uniform(16),
                new OperationMix(Map.of(f, 1L)));
        Distribution think = clients == 1 ? Distribution.constant(THINK_TIME) : NO_TIME;
        Clients.add(simulation, cluster, register.workload(workload), new Load.Closed(clients, think), SECOND);
        simulation.runUntil(simulation.now() + 2 * SECOND);
        waitForPause(clients);
        long messages = messages();
        int before = simulation.history().operations().size();
        simulation.runUntil(simulation.now() + SECOND);
        waitForPause(clients);
        List<Operation> counted = simulation
                .history()
                .operations()
                .subList(before, simulation.history().operations().size());
        List<Long> waits = counted.stream()
                .filter(operation -> operation.outcome() == Operation.Outcome.OK)
                .map(operation -> operation.completedAt() - operation.invokedAt())
                .sorted()
                .toList();
        double median = waits.get(waits.size() / 2);
        return new Cost((double) (messages() - messages) / counted.size(), median / LATENCY - 2);
    }

    /** Waits until a single client has no operation in progress, so that only complete operations are counted. */
    private void waitForPause(int clients) {
        while (clients == 1
                && simulation
                                .history()
                                .operations()
                                .get(simulation.history().size() - 1)
                                .outcome()
                        == Operation.Outcome.OPEN) {
            simulation.runUntil(simulation.now() + LATENCY);
        }
    }

    private long messages() {
        return simulation.traffic().stream()
                .filter(kind -> !kind.kind().startsWith("Client"))
                .mapToLong(MessageTraffic::sent)
                .sum();
    }

    /** Returns a network in which each message takes the same nanoseconds, and disks that take none. */
    static SimulationConfig world(long latency) {
        return new SimulationConfig(
                new NetworkConfig(Distribution.constant(latency), Probability.NEVER, Probability.NEVER),
                new DiskConfig(NO_TIME, NO_TIME, NO_TIME, Long.MAX_VALUE),
                1_000_000);
    }
}
