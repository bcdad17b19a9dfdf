package dev.orrery.algorithms.raft.kv;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.statemachine.KvRun;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.disk.DiskConfig;
import dev.orrery.sim.network.Block;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Distribution;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RaftStallReasonTest {
    private static final long MS = KvRun.MS;
    private static final long SECOND = KvRun.SECOND;

    private final KvRun run = new KvRun(new RaftKv(), 5, SimulationConfig.DEFAULT, 3, "check-quorum", "false")
            .clients(2, 10 * MS, SECOND);

    private String reason(long from, long to) {
        String reason = run.cluster.stallReason().between(from, to);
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
        assertEquals(
                "no leader since 1s, when " + leader + " was the leader of term 1; only 1 of 3 servers was running: "
                        + Stream.of(leader, other).sorted().map(NodeId::name).collect(joining(" and "))
                        + " had been down since 1s",
                reason(1_100 * MS, 3 * SECOND));
    }

    @Test
    void stallReasonNamesAPausedLeader() {
        run.simulation.runUntil(SECOND);
        NodeId leader = run.leader();
        run.simulation.pause(leader);
        run.simulation.runUntil(2 * SECOND);
        assertEquals(
                leader + " was the leader of term 1; " + leader + " had been paused since 1s",
                reason(SECOND, 1_150 * MS));
    }

    @Test
    void stallReasonCountsSimultaneousElections() {
        KvRun same = new KvRun(
                new RaftKv(), 5, SimulationConfig.DEFAULT, 3, "election-timeout", "200ms..200ms", "pre-vote", "false");
        same.simulation.runUntil(2 * SECOND);
        String reason = same.cluster.stallReason().between(0, 2 * SECOND);
        assertNotNull(reason);
        assertTrue(
                reason.matches(
                        "no leader since the start; \\d+ elections were started, the last for term \\d+ by n\\d at"
                                + " .*s"),
                reason);
    }

    @Test
    void stallReasonCountsTheElectionsOnASlowDisk() {
        DiskConfig disk = new DiskConfig(
                Distribution.constant(0), Distribution.constant(0), Distribution.constant(500 * MS), Long.MAX_VALUE);
        KvRun slow = new KvRun(
                new RaftKv(), 5, new SimulationConfig(NetworkConfig.DEFAULT, disk, 1_000_000), 3, "pre-vote", "false");
        slow.simulation.runUntil(10 * SECOND);
        String reason = slow.cluster.stallReason().between(SECOND, 10 * SECOND);
        assertNotNull(reason);
        assertTrue(reason.matches("no leader since the start; \\d{2,} elections .*"), reason);
    }

    @Test
    void stallReasonDescribesTheTimeOfTheOutage() {
        run.simulation.runUntil(SECOND);
        NodeId leader = run.leader();
        run.simulation.partition(List.of(List.of(leader)));
        run.simulation.runUntil(1_050 * MS);
        run.simulation.healNetwork();
        run.simulation.runUntil(3 * SECOND);
        run.servers.forEach(server -> run.simulation.kill(server, CrashPolicy.KEEP));
        run.simulation.runUntil(4 * SECOND);
        String reason = reason(SECOND, 1_050 * MS);
        assertTrue(
                reason.matches(leader + " was the leader of term 1; " + leader + " was partitioned from the majority"),
                reason);
    }

    /** The network fault of Cloudflare's outage of November 2020: a leader whose heartbeats still arrive, but no answers to them. */
    @Test
    void stallReasonNamesAOneWayPartition() {
        run.simulation.runUntil(SECOND);
        NodeId leader = run.leader();
        List<NodeId> others =
                run.servers.stream().filter(server -> !server.equals(leader)).toList();
        run.simulation.impose(
                new LinkCondition.Cut(Block.DROP), (from, to) -> others.contains(from) && to.equals(leader), "answers");
        run.simulation.runUntil(3 * SECOND);
        String reason = reason(1_100 * MS, 3 * SECOND);
        assertTrue(reason.endsWith("partitioned from the majority"), reason);
    }

    @Test
    void stallReasonNamesALeaderWithoutAMajority() {
        run.simulation.runUntil(SECOND);
        NodeId leader = run.leader();
        for (NodeId server : run.servers) {
            if (!server.equals(leader)) {
                run.simulation.kill(server, CrashPolicy.LOSE_UNSYNCED);
            }
        }
        run.simulation.runUntil(3 * SECOND);
        String reason = reason(1_100 * MS, 3 * SECOND);
        assertTrue(
                reason.matches(leader
                        + " was the leader of term 1; only 1 of 3 servers was running: n\\d and"
                        + " n\\d had been down since 1s"),
                reason);
    }

    @Test
    void healthyLeaderIsNoReason() {
        run.simulation.runUntil(SECOND);
        run.simulation.partition(List.of(run.servers));
        run.simulation.runUntil(3 * SECOND);
        assertNull(run.cluster.stallReason().between(1_100 * MS, 3 * SECOND));
    }
}
