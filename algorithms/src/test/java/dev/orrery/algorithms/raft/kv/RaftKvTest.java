package dev.orrery.algorithms.raft.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.algorithms.statemachine.KvRun;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

final class RaftKvTest {
    private static final long MS = KvRun.MS;
    private static final long SECOND = KvRun.SECOND;

    private static KvRun run(long seed, int servers, String... options) {
        return new KvRun(new RaftKv(), seed, SimulationConfig.DEFAULT, servers, options).clients(3, 10 * MS, SECOND);
    }

    @Test
    void systemIsFoundByItsName() {
        assertTrue(ServiceLoader.load(SystemProvider.class).stream()
                .anyMatch(provider -> provider.get().name().equals("raft-kv")));
    }

    @Test
    void allOperationsSucceedWithoutFaults() {
        for (int size : new int[] {1, 2, 3, 5}) {
            KvRun run = run(1, size);
            run.simulation.runUntil(5 * SECOND);
            assertTrue(run.history.count(Operation.Outcome.OK) > 500, size + " servers: " + run.history.size());
            assertEquals(0, run.history.count(Operation.Outcome.INFO), size + " servers");
            assertEquals(Outcome.PASS, run.linearizable().outcome(), size + " servers");
        }
    }

    @Test
    void commitOrderSparesTheLinearizabilitySearch() {
        for (long seed = 1; seed <= 3; seed++) {
            KvRun run = run(seed, 5);
            run.simulation.runUntil(SECOND);
            run.simulation.kill(run.leader(), CrashPolicy.LOSE_UNSYNCED);
            run.simulation.runUntil(5 * SECOND);
            LinearizabilityCheck oneStep = new LinearizabilityCheck(new KeyValueModel(), 1);
            assertEquals(Outcome.INCONCLUSIVE, oneStep.check(run.history).outcome(), "seed " + seed);
            assertEquals(Outcome.PASS, oneStep.check(run.history, run.witness).outcome(), "seed " + seed);
        }
    }

    @Test
    void newLeaderIsElectedWhenTheFirstOneIsKilled() {
        KvRun run = run(2, 5);
        run.simulation.runUntil(SECOND);
        NodeId first = run.leader();
        run.simulation.kill(first, CrashPolicy.LOSE_UNSYNCED);
        run.simulation.runUntil(2 * SECOND);
        assertTrue(!run.leader().equals(first));
    }

    @Test
    void followerWithAReplacedDiskGetsTheLogFromTheSameLeader() {
        for (String snapshotAfter : List.of("0", "100")) {
            KvRun run = KvRun.goingOn(new RaftKv(), 5, 3, "snapshot-after", snapshotAfter)
                    .clients(3, 10 * MS, SECOND);
            run.simulation.runUntil(2 * SECOND);
            NodeId follower = run.servers.get((run.leader().index() + 1) % 3);
            run.simulation.kill(follower, CrashPolicy.WIPE);
            run.simulation.restart(follower);
            run.simulation.runUntil(4 * SECOND);
            assertEquals(List.of(), behindFor(SECOND, run), "snapshot-after " + snapshotAfter);
        }
    }

    @Test
    void followerCatchesUpEvenIfItsSnapshotIsOutdatedOnArrival() {
        KvRun run = run(6, 3, "snapshot-after", "20", "snapshot-chunk", "8");
        run.simulation.runUntil(2 * SECOND);
        NodeId follower = run.servers.get((run.leader().index() + 1) % 3);
        run.simulation.kill(follower, CrashPolicy.KEEP);
        run.simulation.runUntil(3 * SECOND);
        run.simulation.restart(follower);
        run.simulation.runUntil(6 * SECOND);
        assertEquals(List.of(), behindFor(SECOND / 5, run));
    }

    @Test
    void laggingFollowerIsReported() {
        KvRun run = run(7, 3);
        run.simulation.runUntil(2 * SECOND);
        NodeId follower = run.servers.get((run.leader().index() + 1) % 3);
        run.simulation.partition(List.of(List.of(follower)));
        run.simulation.runUntil(5 * SECOND);
        List<Disagreement> behind = behindFor(2 * SECOND, run);
        assertEquals(1, behind.size());
        assertTrue(behind.get(0).what().startsWith(follower + " has applied "), behind.toString());
    }

    /** Returns the replicas that have lacked a committed entry for some time. */
    private static List<Disagreement> behindFor(long nanos, KvRun run) {
        return run.cluster.disagreements(run.servers).stream()
                .filter(disagreement -> disagreement.since() < run.simulation.now() - nanos)
                .toList();
    }

    @Test
    void singleServerClusterCanAddAServer() {
        KvRun run = run(8, 1, "learners", "false");
        run.simulation.runUntil(SECOND);
        NodeId newcomer = run.simulation.add("late", run.cluster::server);
        run.simulation.operate(run.servers.get(0), "add-node", newcomer);
        run.simulation.runUntil(2 * SECOND);
        assertEquals(
                List.of(List.of(run.servers.get(0), newcomer)),
                ClusterHooks.of(run.cluster).electorates());
    }

    @Test
    void changeWithoutAReachableMajorityIsRefusedWithAReason() {
        KvRun run = run(9, 1, "learners", "false");
        run.simulation.runUntil(SECOND);
        NodeId leader = run.servers.get(0);
        NodeId newcomer = run.simulation.add("late", run.cluster::server);
        run.simulation.kill(newcomer, CrashPolicy.KEEP);
        run.simulation.operate(leader, "add-node", newcomer);
        run.simulation.runUntil(2 * SECOND);
        assertEquals(
                "the new voters would be [n1, late], of which n1 can reach 1, but 2 are needed",
                run.server(RaftServer.class, leader).refusal("add-node", newcomer));
    }

    @Test
    void isolatedMinorityDoesNotStopTheMajority() {
        KvRun run = run(3, 5);
        run.simulation.runUntil(SECOND);
        NodeId leader = run.leader();
        NodeId other = run.servers.get((leader.index() + 1) % 5);
        run.simulation.partition(List.of(List.of(leader, other)));
        run.simulation.runUntil(3 * SECOND);
        int answered = run.history.count(Operation.Outcome.OK);
        run.simulation.runUntil(5 * SECOND);
        assertTrue(run.history.count(Operation.Outcome.OK) > answered + 100);
        assertEquals(
                Outcome.PASS, run.linearizable().outcome(), run.linearizable().message());
    }

    @Test
    void clusterContinuesAfterAPowerLoss() {
        KvRun run = run(4, 3);
        run.simulation.runUntil(SECOND);
        for (NodeId server : run.servers) {
            run.simulation.kill(server, CrashPolicy.LOSE_UNSYNCED);
            run.simulation.restart(server);
        }
        run.simulation.runUntil(3 * SECOND);
        assertTrue(run.history.count(Operation.Outcome.OK) > 300);
        assertEquals(
                Outcome.PASS, run.linearizable().outcome(), run.linearizable().message());
    }
}
