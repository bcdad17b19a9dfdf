package dev.orrery.algorithms.lock.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.lock.lamport.LamportLock;
import dev.orrery.algorithms.lock.maekawa.MaekawaLock;
import dev.orrery.algorithms.lock.ricartagrawala.RicartAgrawalaLock;
import dev.orrery.algorithms.lock.system.LockChaos;
import dev.orrery.algorithms.lock.system.LockRun;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.RecordedFacts;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.ClusterHooks;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class PeerLocksTest {
    private static final long MS = LockRun.MS;
    private static final long SECOND = LockRun.SECOND;
    private static final int SEEDS = 50;

    /** Runs one client per peer. The simulation ends after the last section, so that no message is in flight. */
    private static LockRun run(PeerLock lock, int peers, long seed, long think) {
        LockRun run = new LockRun(lock, seed, LockRun.calm(MS), peers + 1).clients(peers, think, 60 * SECOND);
        return run.until(5 * SECOND);
    }

    /** Checks the number of messages of some kinds: those per acquisition, times the started and the completed ones. */
    private static void assertExactly(long perEntry, LockRun run, String... kinds) {
        long over = run.count("release", Operation.Outcome.OK);
        long begun = run.count("acquire", Operation.Outcome.OK) + run.count("acquire", Operation.Outcome.OPEN);
        long sent = run.sent(kinds);
        assertTrue(over >= 8, "entries: " + over);
        assertTrue(
                over * perEntry <= sent && sent <= begun * perEntry,
                sent + " messages for " + over + " to " + begun + " entries");
    }

    @Test
    void lamportTakesThreeMessagesPerOtherPeerAndAcquisition() {
        for (int peers : new int[] {1, 2, 3, 5, 8}) {
            LockRun quiet = run(new LamportLock(), peers, 1, 500 * MS);
            assertEquals(List.of(), quiet.violations());
            assertExactly(3L * (peers - 1), quiet, "LamportRequest", "LamportReply", "LamportRelease");
            LockRun busy = run(new LamportLock(), peers, 2, MS);
            assertEquals(List.of(), busy.violations());
            assertExactly(3L * (peers - 1), busy, "LamportRequest", "LamportReply", "LamportRelease");
        }
    }

    @Test
    void ricartAgrawalaTakesTwoMessagesPerOtherPeerAndAcquisition() {
        for (int peers : new int[] {1, 2, 3, 5, 8}) {
            LockRun quiet = run(new RicartAgrawalaLock(), peers, 1, 500 * MS);
            assertEquals(List.of(), quiet.violations());
            assertExactly(2L * (peers - 1), quiet, "Request", "Reply");
            LockRun busy = run(new RicartAgrawalaLock(), peers, 2, MS);
            assertEquals(List.of(), busy.violations());
            assertExactly(2L * (peers - 1), busy, "Request", "Reply");
        }
    }

    @Test
    void maekawaTakesThreeToFiveMessagesPerQuorumMemberAndAcquisition() {
        LockRun alone = new LockRun(new MaekawaLock(), 1, LockRun.calm(MS), 8)
                .clients(1, 100 * MS, 60 * SECOND)
                .until(5 * SECOND);
        String[] kinds = {"VoteRequest", "Locked", "Failed", "Inquire", "Yield", "Release"};
        assertExactly(3 * 2, alone, kinds);
        LockRun busy = run(new MaekawaLock(), 7, 2, MS);
        assertEquals(List.of(), busy.violations());
        long entries = busy.count("release", Operation.Outcome.OK);
        long sent = busy.sent(kinds);
        assertTrue(3 * 2 * entries <= sent && sent <= 5 * 2 * (entries + 7), sent + " for " + entries);
    }

    @Test
    void deadPeerBlocksAlgorithmsThatNeedAllPeers() {
        for (PeerLock lock : List.of(new LamportLock(), new RicartAgrawalaLock())) {
            LockRun run = new LockRun(lock, 3, LockRun.calm(MS), 6).clients(4, 5 * MS, SECOND);
            run.until(SECOND);
            run.simulation.kill(run.servers.get(4), CrashPolicy.LOSE_UNSYNCED);
            run.simulation.restart(run.servers.get(4));
            run.until(SECOND + 100 * MS);
            long before = run.count("acquire", Operation.Outcome.OK);
            run.until(20 * SECOND);
            assertEquals(before, run.count("acquire", Operation.Outcome.OK), lock.name());
            assertEquals(Outcome.FAIL, run.check("deadlock-free").outcome(), lock.name());
            assertEquals(
                    "from 1s on, n5 did not run",
                    new RecordedFacts(ClusterHooks.of(run.cluster).facts(), run.cluster.stallReason())
                            .between(2 * SECOND, 20 * SECOND));
        }
    }

    /** All clients wait for the holder's peer, which has acknowledged all their requests. */
    private static LockRun runWithDeadPeerOfHolder(PeerLock lock, String lease, String length) {
        LockRun run = new LockRun(
                        lock, 1, LockRun.calm(MS), 4, "lease", lease, "leave-out-after", "2s", "checks-lease", "true")
                .clients(3, MS, 60 * SECOND, "length", length);
        NodeId holder = run.holder();
        run.until(900 * MS);
        run.simulation.kill(run.servers.get(run.clients.indexOf(holder)), CrashPolicy.LOSE_UNSYNCED);
        return run.until(20 * SECOND);
    }

    @Test
    void deadPeerThatHadAcknowledgedEverythingIsSkipped() {
        for (PeerLock lock : List.of(new LamportLock(), new RicartAgrawalaLock())) {
            LockRun run = runWithDeadPeerOfHolder(lock, "1s", "1s");
            assertTrue(run.sections() > 5, lock.name() + ": " + run.sections());
        }
    }

    @Test
    void noClientEntersWhileTheClientOfADeadPeerMayHoldTheLock() {
        for (PeerLock lock : List.of(new LamportLock(), new RicartAgrawalaLock())) {
            LockRun run = runWithDeadPeerOfHolder(lock, "6s", "10s");
            assertEquals(List.of(), run.violations(), lock.name());
            assertTrue(run.count("acquire", Operation.Outcome.OK) > 1, lock.name());
        }
    }

    private static void survives(PeerLock lock, int peers) {
        for (int seed = 0; seed < SEEDS; seed++) {
            LockRun run = new LockRun(lock, seed, LockRun.weather(), peers + 1).clients(peers, 20 * MS, 20 * SECOND);
            LockChaos.withoutCrashesOfServers(run, seed, 8 * SECOND);
            run.assertRecovers(25 * SECOND, 40 * SECOND, 11, lock.name() + ", seed " + seed);
        }
    }

    @Test
    void lamportSurvivesNetworkFaultsPausesAndDeadClients() {
        survives(new LamportLock(), 4);
    }

    @Test
    void ricartAgrawalaSurvivesNetworkFaultsPausesAndDeadClients() {
        survives(new RicartAgrawalaLock(), 4);
    }

    @Test
    void maekawaSurvivesNetworkFaultsPausesAndDeadClients() {
        survives(new MaekawaLock(), 5);
    }

    @Test
    void sameSeedYieldsTheSameRun() {
        for (PeerLock lock : List.of(new LamportLock(), new RicartAgrawalaLock(), new MaekawaLock())) {
            assertEquals(
                    run(lock, 4, 9, 5 * MS).simulation.digest().value(),
                    run(lock, 4, 9, 5 * MS).simulation.digest().value());
        }
    }
}
