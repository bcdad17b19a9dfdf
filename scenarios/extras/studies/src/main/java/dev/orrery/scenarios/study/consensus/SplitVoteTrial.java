package dev.orrery.scenarios.study.consensus;

import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.scenarios.bench.BareCluster;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.DurationRange;
import java.util.List;

/** The first election of Raft servers whose election timeouts all start at the same time. */
final class SplitVoteTrial {
    private static final long MS = 1_000_000;
    private static final DurationRange TIMEOUT = new DurationRange(150 * MS, 300 * MS);
    private static final long STEP = 20 * MS;

    private final Simulation simulation;
    /** The term of the first leader, or the second term if that began without a leader; 0 until then. */
    private long decidingTerm;

    /**
     * Creates a trial.
     *
     * @param alive the number of servers that are up
     * @param latency the latency of each message, as a share of the range of election timeouts; less than a half, so
     *     that votes arrive in time
     */
    SplitVoteTrial(Seed seed, int servers, int alive, double latency) {
        long oneWay = Math.round(latency * (TIMEOUT.max() - TIMEOUT.min()));
        simulation = new Simulation(seed, OperationCostTrial.world(oneWay));
        simulation.observe(new Observer() {
            @Override
            public void note(NodeId node, String event, String field, long value, long at) {
                if (decidingTerm == 0
                        && (event.equals("leader-elected") || (event.equals("election-started") && value > 1))) {
                    decidingTerm = value;
                }
            }
        });
        List<NodeId> ids = BareCluster.ids(servers);
        for (int i = 0; i < servers; i++) {
            simulation.add(
                    ids.get(i).name(),
                    host -> new RaftServer(
                            host,
                            ids,
                            RaftOptions.plain(TIMEOUT, TIMEOUT.min() / 2),
                            new RaftRules(),
                            new KeyValueStore(),
                            EffectListener.NONE));
        }
        ids.subList(alive, servers).forEach(simulation::remove);
    }

    /** Runs the election, and returns whether the first term ends without a leader. */
    boolean isSplit() {
        while (decidingTerm == 0) {
            simulation.runUntil(simulation.now() + STEP);
        }
        return decidingTerm > 1;
    }
}
