package dev.orrery.algorithms.lock.suzukikasami;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.lock.system.LockChaos;
import dev.orrery.algorithms.lock.system.LockRun;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SuzukiKasamiTest {
    private static final long MS = LockRun.MS;
    private static final long SECOND = LockRun.SECOND;

    private static LockRun run(long seed, int peers, String... options) {
        return new LockRun(new SuzukiKasamiLock(), seed, LockRun.calm(MS), peers + 1, options);
    }

    @Test
    void peerWithTheTokenEntersWithoutMessages() {
        LockRun run = run(1, 5).clients(1, 20 * MS, SECOND).until(5 * SECOND);
        assertTrue(run.sections() > 50);
        assertEquals(0, run.sent("TokenRequest", "Token"));
    }

    @Test
    void acquisitionTakesAtMostOneMessagePerPeer() {
        for (int peers : new int[] {2, 3, 5, 8}) {
            LockRun run = run(2, peers).clients(peers, 50 * MS, 60 * SECOND).until(10 * SECOND);
            long entries = run.count("acquire", Operation.Outcome.OK);
            long begun = entries + run.count("acquire", Operation.Outcome.OPEN);
            assertTrue(entries > 50);
            assertTrue(run.sent("TokenRequest", "Token") <= begun * peers, peers + " peers");
            assertEquals(0, run.sent("TokenRequest") % (peers - 1));
            assertEquals(List.of(), run.violations());
        }
    }

    @Test
    void lostTokenIsRecreatedWhenItsHolderRestarts() {
        LockRun run = run(3, 4, "lease", "1s", "token-timeout", "2s")
                .clients(4, 20 * MS, 20 * SECOND)
                .until(SECOND);
        NodeId inside = run.servers.stream()
                .filter(server -> run.simulation.role(server).equals("inside"))
                .findFirst()
                .orElse(run.servers.get(0));
        run.simulation.kill(inside, CrashPolicy.LOSE_UNSYNCED);
        run.until(8 * SECOND);
        long before = run.sections();
        run.simulation.restart(inside);
        run.until(20 * SECOND);
        assertTrue(run.sections() > before + 20, before + " and then " + run.sections());
        assertEquals(List.of(), run.violations());
    }

    @Test
    void tokenIsNotConsideredLostWhenAnotherPeerRestarts() {
        LockRun run = run(4, 3, "lease", "1s").clients(3, 100 * MS, 60 * SECOND).until(SECOND);
        NodeId idle = run.servers.stream()
                .filter(server -> run.simulation.process(server) instanceof SuzukiKasamiPeer peer && !peer.hasToken())
                .filter(server -> run.simulation.role(server).equals("idle"))
                .findFirst()
                .orElseThrow();
        run.simulation.kill(idle, CrashPolicy.LOSE_UNSYNCED);
        run.simulation.restart(idle);
        run.until(20 * SECOND);
        assertEquals(0, run.sent("Inquiry"));
    }

    @Test
    void tokenIsNotRecreatedDuringALongCriticalSection() {
        LockRun run = run(5, 3).clients(3, MS, 60 * SECOND, "length", "6s").until(19 * SECOND);
        assertTrue(run.sent("Inquiry") > 0);
        assertEquals(4, run.count("acquire", Operation.Outcome.OK));
    }

    @Test
    void exclusionHoldsThroughNetworkFaultsCrashesAndPauses() {
        for (int seed = 0; seed < 50; seed++) {
            LockRun run = new LockRun(
                            new SuzukiKasamiLock(),
                            seed,
                            LockRun.weather(),
                            5,
                            "lease",
                            "1s",
                            "token-timeout",
                            "500ms",
                            "fencing",
                            "true")
                    .clients(4, 20 * MS, 20 * SECOND);
            LockChaos.on(run, seed, 8 * SECOND);
            run.assertRecovers(20 * SECOND, 35 * SECOND, 11, "seed " + seed);
        }
    }

    @Test
    void tokenIsRegeneratedSoonAlthoughAnIdlePeerHasPromisedAMuchLaterGeneration() {
        LockRun run = run(1, 2, "lease", "500ms", "token-timeout", "200ms").clients(2, 100 * MS, SECOND);
        run.simulation.partition(List.of(List.of(run.servers.get(1), run.clients.get(1))));
        run.until(10 * SECOND);
        run.simulation.kill(run.clients.get(1), CrashPolicy.KEEP);
        for (NodeId server : run.servers) {
            run.simulation.kill(server, CrashPolicy.KEEP);
            run.simulation.restart(server);
        }
        run.simulation.healNetwork();
        run.assertRecovers(12 * SECOND, 14 * SECOND, 1, "seed 1");
    }
}
