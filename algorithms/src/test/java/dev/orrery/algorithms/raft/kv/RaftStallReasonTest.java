package dev.orrery.algorithms.raft.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.statemachine.KvRun;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.check.RecordedFacts;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.disk.DiskConfig;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.system.ClusterHooks;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RaftStallReasonTest {
    private static final long MS = KvRun.MS;
    private static final long SECOND = KvRun.SECOND;

    private final KvRun run = new KvRun(new RaftKv(), 5, SimulationConfig.DEFAULT, 3, "check-quorum", "false")
            .clients(2, 10 * MS, SECOND);

    private String reason(long from, long to) {
        String reason =
                new RecordedFacts(ClusterHooks.of(run.cluster).facts(), run.cluster.stallReason()).between(from, to);
        assertNotNull(reason);
        return reason;
    }

    @Test
    void stallReasonNamesAMajorityThatIsDown() {
        run.simulation.runUntil(SECOND);
        NodeId leader = run.leader();
        NodeId other = run.servers.get((leader.index() + 1) % 3);
        run.simulation.kill(other, CrashPolicy.LOSE_UNSYNCED);
        run.simulation.kill(leader, CrashPolicy.LOSE_UNSYNCED);
        run.simulation.runUntil(3 * SECOND);
        assertEquals("from 1s on, only 1 of 3 voters ran", reason(1_100 * MS, 3 * SECOND));
    }

    @Test
    void stallReasonDescribesOnlyTheTimeOfTheOutage() {
        run.simulation.runUntil(SECOND);
        run.simulation.partition(run.servers.stream().map(List::of).toList());
        run.simulation.runUntil(1_050 * MS);
        run.simulation.healNetwork();
        run.simulation.runUntil(3 * SECOND);
        run.servers.forEach(server -> run.simulation.kill(server, CrashPolicy.KEEP));
        run.simulation.runUntil(4 * SECOND);

        assertEquals("from 1s to 1.05s, fewer than 2 of 3 voters could reach each other", reason(SECOND, 1_050 * MS));
    }

    @Test
    void stallReasonCountsSimultaneousElections() {
        KvRun same = new KvRun(
                new RaftKv(), 5, SimulationConfig.DEFAULT, 3, "election-timeout", "200ms..200ms", "pre-vote", "false");
        same.simulation.runUntil(2 * SECOND);
        String reason = new RecordedFacts(ClusterHooks.of(same.cluster).facts(), same.cluster.stallReason())
                .between(0, 2 * SECOND);
        assertNotNull(reason);
        assertTrue(reason.matches("\\d+ elections were started"), reason);
    }

    @Test
    void stallReasonCountsTheElectionsOnASlowDisk() {
        DiskConfig disk = new DiskConfig(
                Distribution.constant(0), Distribution.constant(0), Distribution.constant(500 * MS), Long.MAX_VALUE);
        KvRun slow = new KvRun(
                new RaftKv(), 5, new SimulationConfig(NetworkConfig.DEFAULT, disk, 1_000_000), 3, "pre-vote", "false");
        slow.simulation.runUntil(10 * SECOND);
        String reason = new RecordedFacts(ClusterHooks.of(slow.cluster).facts(), slow.cluster.stallReason())
                .between(SECOND, 10 * SECOND);
        assertNotNull(reason);
        assertTrue(reason.matches("\\d{2,} elections .*"), reason);
    }

    @Test
    void healthyLeaderIsNoReason() {
        run.simulation.runUntil(SECOND);
        run.simulation.partition(List.of(run.servers));
        run.simulation.runUntil(3 * SECOND);
        assertNull(new RecordedFacts(ClusterHooks.of(run.cluster).facts(), run.cluster.stallReason())
                .between(1_100 * MS, 3 * SECOND));
    }
}
