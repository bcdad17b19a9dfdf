package dev.orrery.algorithms.statemachine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.ClusterRun;
import dev.orrery.algorithms.lock.lease.RaftLeaseLock;
import dev.orrery.algorithms.lock.raft.RaftLock;
import dev.orrery.algorithms.lock.system.LockRun;
import dev.orrery.algorithms.paxos.kv.MultiPaxosKv;
import dev.orrery.algorithms.raft.kv.RaftKv;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.network.Block;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The leader and another of five servers are isolated from the rest, but not from the clients. The other three elect a leader,
 * and clients find it, whichever server is isolated together with the old leader.
 */
@Tag("seeds")
final class FailoverTest {
    private static final int SERVERS = 5;
    private static final int SEEDS = Boolean.getBoolean("orrery.allSeeds") ? 6 : 2;
    private static final long CUT_AT = 2 * ClusterRun.SECOND;
    private static final long END = 6 * ClusterRun.SECOND;

    private static void assertClientsFindTheNewLeader(LongFunction<ClusterRun> start) {
        for (int distance = 1; distance < SERVERS; distance++) {
            for (long seed = 1; seed <= SEEDS; seed++) {
                ClusterRun run = start.apply(seed);
                run.simulation.runUntil(CUT_AT);
                NodeId leader = leader(run);
                List<NodeId> minority = List.of(leader, run.servers.get((leader.index() + distance) % SERVERS));
                run.simulation.impose(
                        new LinkCondition.Cut(Block.DROP),
                        (from, to) -> from.index() < SERVERS
                                && to.index() < SERVERS
                                && minority.contains(from) != minority.contains(to),
                        "cut");
                run.simulation.runUntil(END);
                long silence = longestSilence(run);
                assertTrue(
                        silence < ClusterRun.SECOND,
                        "seed " + seed + ", " + minority + " cut off: no answer for " + silence / ClusterRun.MS + "ms");
            }
        }
    }

    private static NodeId leader(ClusterRun run) {
        return run.servers.stream()
                .filter(server -> run.simulation.role(server).equals("leader"))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the longest outage after the partition, in nanoseconds. */
    private static long longestSilence(ClusterRun run) {
        long longest = 0;
        long last = CUT_AT;
        for (long answer : run.history.operations().stream()
                .filter(operation -> operation.outcome() == Operation.Outcome.OK && operation.completedAt() > CUT_AT)
                .mapToLong(Operation::completedAt)
                .sorted()
                .toArray()) {
            longest = Math.max(longest, answer - last);
            last = answer;
        }
        return Math.max(longest, END - last);
    }

    @Test
    void clientsOfRaftFindTheNewLeader() {
        assertClientsFindTheNewLeader(seed -> new KvRun(new RaftKv(), seed, SimulationConfig.DEFAULT, SERVERS)
                .clients(3, 10 * ClusterRun.MS, ClusterRun.SECOND));
    }

    @Test
    void clientsOfMultiPaxosFindTheNewLeader() {
        assertClientsFindTheNewLeader(seed -> new KvRun(new MultiPaxosKv(), seed, SimulationConfig.DEFAULT, SERVERS)
                .clients(3, 10 * ClusterRun.MS, ClusterRun.SECOND));
    }

    @Test
    void clientsOfTheReplicatedLockFindTheNewLeader() {
        assertClientsFindTheNewLeader(seed -> new LockRun(new RaftLock(), seed, SimulationConfig.DEFAULT, SERVERS + 1)
                .clients(3, 10 * ClusterRun.MS, ClusterRun.SECOND));
    }

    @Test
    void clientsOfTheLeaseLockFindTheNewLeader() {
        assertClientsFindTheNewLeader(
                seed -> new LockRun(new RaftLeaseLock(), seed, SimulationConfig.DEFAULT, SERVERS + 1)
                        .clients(3, 10 * ClusterRun.MS, ClusterRun.SECOND));
    }
}
