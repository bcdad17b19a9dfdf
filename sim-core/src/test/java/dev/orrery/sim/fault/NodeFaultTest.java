package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.TestCluster.MS;
import static dev.orrery.sim.fault.TestCluster.SECOND;
import static dev.orrery.sim.time.DurationRange.exactly;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.Observer;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.fault.ProcessFault.Kill;
import dev.orrery.sim.fault.ProcessFault.Pause;
import dev.orrery.sim.fault.ProcessFault.Rolling;
import dev.orrery.sim.fault.ProcessFault.Stop;
import dev.orrery.sim.history.History;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.time.DurationRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests of faults of processes, clocks, disks and the membership, on three servers. */
class NodeFaultTest {
    private static final long NO_FILE = -1;
    private static final NodeId N1 = new NodeId(0, "n1");

    private static PlannedFault at(long time, Fault fault, @Nullable DurationRange length) {
        return new PlannedFault(fault, new Timing.At(time), length);
    }

    private static TestCluster cluster(PlannedFault... faults) {
        return new TestCluster(7, 3, new FaultPlan(List.of(faults), null, null));
    }

    private static List<String> faultsIn(TestCluster cluster) {
        return cluster.simulation.history().faults().stream()
                .map(fault -> fault.at() / MS + "ms " + fault.f() + ": " + fault.what())
                .toList();
    }

    @Test
    void killedServerRestartsAtTheGivenTime() {
        TestCluster cluster = cluster(
                at(SECOND, new Kill(exactly(SECOND), CrashPolicy.LOSE_UNSYNCED, null).on(Target.nodes("n1")), null));
        assertNotNull(cluster.run(SECOND - 1).simulation.process(N1));
        assertNull(cluster.run(SECOND).simulation.process(N1));
        assertNull(cluster.run(2 * SECOND - 1).simulation.process(N1));
        assertNotNull(cluster.run(2 * SECOND).simulation.process(N1));
        assertEquals(
                List.of(
                        "1000ms start-kill: n1 is killed and restarted after 1s",
                        "2000ms stop-kill: n1 is killed and restarted after 1s"),
                faultsIn(cluster));
    }

    @Test
    void serverKilledWithoutRestartStaysDown() {
        TestCluster cluster = cluster(at(SECOND, new Kill(null, CrashPolicy.KEEP, null).on(Target.nodes("n1")), null))
                .run(10 * SECOND);
        assertNull(cluster.simulation.process(N1));
        assertEquals(ExecutedFault.NEVER, cluster.faults.executed().get(0).until());
    }

    @Test
    void killDoesNotChangeMessagesBetweenOtherNodes() {
        TestCluster killed = cluster(at(SECOND, new Kill(null, CrashPolicy.KEEP, null).on(Target.nodes("n1")), null))
                .run(3 * SECOND);
        TestCluster calm = cluster().run(3 * SECOND);
        // The random keys of messages from c1 and n3 to n2 do not depend on n1.
        assertEquals(over(calm, "n3", "n2"), over(killed, "n3", "n2"));
        assertEquals(over(calm, "c1", "n2"), over(killed, "c1", "n2"));
        assertTrue(over(calm, "n3", "n2").size() > 50);
    }

    private static List<TestCluster.Heard> over(TestCluster cluster, String from, String to) {
        NodeId sender = cluster.node(from);
        NodeId receiver = cluster.node(to);
        return cluster.log.stream()
                .filter(heard -> heard.from().equals(sender) && heard.to().equals(receiver))
                .toList();
    }

    @Test
    void wipeEmptiesTheDiskAndStopKeepsIt() {
        long boots = SECOND + MS;
        TestCluster wiped =
                cluster(at(SECOND, new Kill(exactly(MS), CrashPolicy.WIPE, null).on(Target.nodes("n1")), null));
        TestCluster stopped = cluster(at(SECOND, new Stop(exactly(MS)).on(Target.nodes("n1")), null));
        assertEquals(NO_FILE, logAtBoot(wiped, boots));
        assertTrue(logAtBoot(stopped, boots) > 100);
    }

    /** Returns the length of n1's log when it booted at a time. */
    private static long logAtBoot(TestCluster cluster, long time) {
        List<Long> lengths = new ArrayList<>();
        cluster.simulation.observe(new Observer() {
            @Override
            public void state(NodeId node, String name, long value, long at) {
                if (node.equals(N1) && name.equals("boots") && at == time) {
                    lengths.add(value);
                }
            }
        });
        cluster.run(2 * SECOND);
        return lengths.get(0);
    }

    @Test
    void pausedServerCatchesUpAfterwards() {
        TestCluster cluster = cluster(at(SECOND, new Pause().on(Target.nodes("n1")), exactly(SECOND)))
                .run(3 * SECOND);
        assertEquals(0, cluster.heard("n2", "n1", SECOND, 2 * SECOND));
        assertTrue(cluster.heard("n2", "n1", 2 * SECOND, 2 * SECOND + 1) > 20);
        assertEquals(0, cluster.heard("n1", "n2", SECOND + 2 * MS, 2 * SECOND));
    }

    @Test
    void overlappingPausesEndWithTheLastOne() {
        TestCluster cluster = cluster(
                        at(SECOND, new Pause().on(Target.nodes("n1")), exactly(SECOND)),
                        at(SECOND, new Pause().on(Target.nodes("n1")), exactly(2 * SECOND)))
                .run(4 * SECOND);
        assertEquals(0, cluster.heard("n2", "n1", SECOND, 3 * SECOND));
        assertTrue(cluster.heard("n2", "n1", 3 * SECOND, 4 * SECOND) > 0);
    }

    @Test
    void slowServerHandlesFewerEvents() {
        TestCluster cluster = cluster(
                        at(SECOND, new ProcessFault.Slow(100, 500_000).on(Target.nodes("n1")), exactly(SECOND)))
                .run(3 * SECOND);
        // The server handles one event in 50 ms: a message, a timer or a disk completion.
        long heard = cluster.heard("n2", "n1", SECOND, 2 * SECOND)
                + cluster.heard("n3", "n1", SECOND, 2 * SECOND)
                + cluster.heard("c1", "n1", SECOND, 2 * SECOND)
                + cluster.heard("n1", "n1", SECOND, 2 * SECOND);
        assertTrue(heard <= 20, () -> heard + " were heard");
    }

    @Test
    void rollingRestartTakesDownOneServerAtATime() {
        TestCluster cluster = cluster(
                        at(SECOND, new Rolling(exactly(100 * MS), exactly(200 * MS), true).on(Target.all()), null))
                .run(3 * SECOND);
        List<ExecutedFault> stops = cluster.faults.executed();
        assertEquals(
                List.of(SECOND, SECOND + 300 * MS, SECOND + 600 * MS),
                stops.stream().map(ExecutedFault::at).toList());
        assertEquals(
                3,
                stops.stream().flatMap(stop -> stop.nodes().stream()).distinct().count());
        assertEquals(
                List.of("stop", "stop", "stop"),
                stops.stream().map(NodeFaultTest::kind).toList());
        assertTrue(cluster.simulation.nodes().stream().allMatch(node -> cluster.simulation.process(node) != null));
    }

    private static String kind(ExecutedFault executed) {
        return executed.planned().fault().kind();
    }

    @Test
    void killAtAnUnsyncedWriteLosesIt() {
        for (long seed = 0; seed < 20; seed++) {
            Fault kill = new Kill(null, CrashPolicy.KEEP, Kill.Moment.UNSYNCED_WRITE).on(Target.nodes("n1"));
            TestCluster cluster = new TestCluster(seed, 3, new FaultPlan(List.of(at(SECOND, kill, null)), null, null))
                    .run(2 * SECOND);
            assertNull(cluster.simulation.process(N1), "seed " + seed);
            assertTrue(cluster.simulation.unsynced(N1) > 0, "seed " + seed);
        }
    }

    @Test
    void killDuringABroadcastReachesOnlySomeReceivers() {
        int cutShort = 0;
        for (long seed = 0; seed < 20; seed++) {
            Fault kill = new Kill(null, CrashPolicy.KEEP, Kill.Moment.MID_BROADCAST).on(Target.nodes("n1"));
            TestCluster cluster = new TestCluster(seed, 3, new FaultPlan(List.of(at(SECOND, kill, null)), null, null))
                    .run(3 * SECOND);
            long at = cluster.log.stream()
                    .filter(heard -> heard.from().equals(N1))
                    .mapToLong(TestCluster.Heard::at)
                    .max()
                    .orElseThrow();
            long heard = cluster.heard("n1", "n1", at, at + 1)
                    + cluster.heard("n1", "n2", at, at + 1)
                    + cluster.heard("n1", "n3", at, at + 1);
            assertNull(cluster.simulation.process(N1), "seed " + seed);
            // The first receiver is n1, which is down by then, so that only n2 or no node receives a message.
            assertTrue(heard <= 2, "seed " + seed);
            cutShort++;
        }
        assertEquals(20, cutShort);
    }

    @Test
    void clockSkewEndsWithTheFault() {
        TestCluster cluster = cluster(
                at(SECOND, new ClockFault.Skew(-300 * MS).on(Target.nodes("n1")), exactly(SECOND)),
                at(SECOND, new ClockFault.Jump(700 * MS).on(Target.nodes("n2")), null),
                at(SECOND, new ClockFault.Drift(100_000).on(Target.nodes("n3")), exactly(SECOND)));
        assertEquals(List.of(0L, 0L, 0L), offsets(cluster.run(SECOND - 1)));
        assertEquals(List.of(-300L, 700L, 50L), offsets(cluster.run(SECOND + SECOND / 2)));
        assertEquals(List.of(0L, 700L, 100L), offsets(cluster.run(3 * SECOND)));
    }

    /** Returns the offset of each server's wall clock in milliseconds. */
    private static List<Long> offsets(TestCluster cluster) {
        return List.of("n1", "n2", "n3").stream()
                .map(name -> (cluster.wall(name) - cluster.simulation.now()) / MS)
                .toList();
    }

    @Test
    void strobeLeavesNoOffset() {
        TestCluster cluster = cluster(
                at(SECOND, new ClockFault.Strobe(500 * MS, 100 * MS).on(Target.nodes("n1")), exactly(250 * MS)));
        List<Long> offsets = new ArrayList<>();
        for (long time : new long[] {1_000, 1_050, 1_150, 1_240, 1_250, 1_400}) {
            offsets.add(offsets(cluster.run(time * MS)).get(0));
        }
        assertEquals(List.of(500L, 500L, 0L, 500L, 0L, 0L), offsets);
    }

    @Test
    void overlappingDiskFaultsCombineAndEndIndependently() {
        TestCluster cluster = cluster(
                at(SECOND, new DiskFault.Stall().on(Target.nodes("n1")), exactly(SECOND)),
                at(SECOND, new DiskFault.Stall().on(Target.nodes("n1")), exactly(2 * SECOND)),
                at(5 * SECOND, new DiskFault.SyncError(Probability.ALWAYS).on(Target.nodes("n1")), exactly(SECOND)),
                at(5 * SECOND, new DiskFault.Full().on(Target.nodes("n2")), null));
        long before = diskCount(cluster.run(SECOND), "sync", "n1");
        assertEquals(before, diskCount(cluster.run(3 * SECOND - 1), "sync", "n1"));
        long after = diskCount(cluster.run(5 * SECOND), "sync", "n1");
        assertTrue(after > before);
        long others = diskCount(cluster.run(5 * SECOND), "sync-error", "n1");
        cluster.run(6 * SECOND);
        assertTrue(diskCount(cluster, "sync-error", "n1") > others);
        assertEquals(0, diskCount(cluster, "sync-error", "n2"));
        assertTrue(diskCount(cluster, "full", "n2") > 0);
        assertEquals(0, diskCount(cluster, "full", "n3"));
    }

    private static long diskCount(TestCluster cluster, String what, String node) {
        return cluster.simulation.metrics().counter("disk-" + what, node).value();
    }

    @Test
    void bitRotHappensAtOnce() {
        TestCluster cluster = cluster(at(SECOND, new DiskFault.BitRot(9, null).on(Target.nodes("n1")), null))
                .run(2 * SECOND);
        assertEquals(9, diskCount(cluster, "rot", "n1"));
        assertEquals(0, diskCount(cluster, "rot", "n2"));
        assertEquals(SECOND, cluster.faults.executed().get(0).until());
    }

    @Test
    void bitRotOfAMissingFileIsReported() {
        TestCluster cluster = cluster(
                        at(SECOND, new DiskFault.BitRot(1, "ledger").on(Target.nodes("n1")), null),
                        at(0, new DiskFault.BitRot(1, null).on(Target.one()), null))
                .run(2 * SECOND);
        assertEquals(List.of(), cluster.faults.executed());
        assertEquals(
                List.of(
                        "disk-bit-rot at 0s: no synced bytes to corrupt on one of servers; no server has any",
                        "disk-bit-rot at 1s: no synced bytes to corrupt in ledger on n1; servers have synced bytes in log"),
                cluster.faults.neverFired());
    }

    @Test
    void tornDiskTearsTheLastWriteAtTheNextKill() {
        TestCluster cluster = cluster(
                        at(SECOND, new DiskFault.Torn().on(Target.nodes("n1")), exactly(SECOND)),
                        at(
                                SECOND,
                                new Kill(null, CrashPolicy.LOSE_UNSYNCED, Kill.Moment.UNSYNCED_WRITE)
                                        .on(Target.nodes("n1")),
                                null))
                .run(2 * SECOND);
        assertTrue(diskCount(cluster, "torn", "n1") > 0);
    }

    @Test
    void addNodeStartsAServerAndNotifiesTheSystem() {
        TestCluster cluster = cluster(at(SECOND, new MembershipFault.AddNode(null, "odd").on(Target.all()), null))
                .run(4 * SECOND);
        NodeId joined = cluster.node("n4");
        assertNotNull(cluster.simulation.process(joined));
        assertEquals("odd", cluster.simulation.zone(joined));
        assertEquals(List.of("add-node n4"), cluster.told());
        assertEquals("1000ms add-node: n4 joins in zone odd", faultsIn(cluster).get(0));
    }

    @Test
    void removedServerLeavesSomeTimeAfterTheCommand() {
        TestCluster cluster = cluster(at(SECOND, new MembershipFault.RemoveNode(SECOND).on(Target.nodes("n1")), null));
        assertNotNull(cluster.run(2 * SECOND - 1).simulation.process(N1));
        assertTrue(cluster.run(2 * SECOND).simulation.isRemoved(N1));
        assertEquals(List.of("remove-node n1"), cluster.told());
    }

    @Test
    void replaceNodeStartsANewServer() {
        TestCluster cluster = cluster(at(SECOND, new MembershipFault.ReplaceNode("n9").on(Target.nodes("n1")), null))
                .run(4 * SECOND);
        assertTrue(cluster.simulation.isRemoved(N1));
        assertNotNull(cluster.simulation.process(cluster.node("n9")));
        List<String> told = new ArrayList<>(cluster.told());
        told.sort(null);
        assertEquals(List.of("add-node n9", "remove-node n1"), told);
    }

    @Test
    void takenNameIsReported() {
        TestCluster cluster = cluster(
                        at(SECOND, new MembershipFault.AddNode("n2", null).on(Target.all()), null),
                        at(SECOND, new MembershipFault.ReplaceNode("c1").on(Target.nodes("n1")), null))
                .run(2 * SECOND);
        assertEquals(
                List.of("add-node at 1s: node n2 already existed", "replace-node at 1s: node c1 already existed"),
                cluster.faults.neverFired());
        assertNotNull(cluster.simulation.process(N1));
    }

    @Test
    void replaceNodeHitsOnlyOneServer() {
        TestCluster cluster = cluster(at(SECOND, new MembershipFault.ReplaceNode(null).on(Target.all()), null))
                .run(2 * SECOND);
        assertEquals(List.of(N1), cluster.faults.executed().get(0).nodes());
        assertEquals(
                4,
                cluster.simulation.nodes().stream()
                        .filter(node -> node.name().startsWith("n"))
                        .count());
    }

    @Test
    void commandThatNoServerActsOnIsReported() {
        TestCluster cluster = cluster(
                        at(SECOND, new Kill(null, CrashPolicy.KEEP, null).on(Target.all()), null),
                        at(SECOND, new MembershipFault.RemoveNode(SECOND).on(Target.nodes("n1")), null))
                .run(20 * SECOND);
        assertEquals(List.of("f2: no server acted on remove-node n1"), cluster.faults.neverFired());
    }

    @Test
    void killOfADownServerIsReported() {
        TestCluster cluster = cluster(
                        at(SECOND, new Kill(null, CrashPolicy.KEEP, null).on(Target.nodes("n1")), null),
                        at(2 * SECOND, new Kill(null, CrashPolicy.KEEP, null).on(Target.nodes("n1")), null))
                .run(3 * SECOND);
        assertEquals(1, cluster.faults.executed().size());
        assertEquals(List.of("kill at 2s: n1 is down"), cluster.faults.neverFired());
    }

    @Test
    void clientCanBeKilledByName() {
        TestCluster cluster = cluster(at(SECOND, new Kill(null, CrashPolicy.KEEP, null).on(Target.nodes("c1")), null))
                .run(2 * SECOND);
        assertNull(cluster.simulation.process(cluster.node("c1")));
        History history = cluster.simulation.history();
        assertEquals(1, history.faults().size());
    }
}
