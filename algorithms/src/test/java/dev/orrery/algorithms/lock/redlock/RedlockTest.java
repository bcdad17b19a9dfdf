package dev.orrery.algorithms.lock.redlock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.lock.system.LockChaos;
import dev.orrery.algorithms.lock.system.LockRun;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.disk.DiskConfig;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.network.Delivery;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RedlockTest {
    private static final long MS = LockRun.MS;
    private static final long SECOND = LockRun.SECOND;

    private static LockRun run(long seed, int stores, String... options) {
        return new LockRun(new Redlock(), seed, LockRun.calm(MS), stores + 1, options);
    }

    @Test
    void eachAcquisitionTakesTwoRequestsPerStore() {
        LockRun run = run(1, 5).clients(1, 20 * MS, SECOND).until(5 * SECOND);
        assertTrue(run.sections() > 50);
        assertEquals(5 * run.count("acquire", Operation.Outcome.OK), run.sent("SetIfAbsent"));
        // At the end, a client may hold the lock, and has asked five stores only once.
        long held = run.sent("SetIfAbsent") - run.sent("CompareAndDelete");
        assertTrue(Math.abs(held) <= 5, () -> held + " keys were set and not deleted");
        assertEquals(List.of(), run.violations());
    }

    @Test
    void clientsWithoutAQuorumUnlockAllStoresAndRetry() {
        LockRun run = run(2, 5).clients(5, 20 * MS, 10 * SECOND).until(20 * SECOND);
        assertTrue(run.sections() > 50, "sections: " + run.sections());
        assertEquals(List.of(), run.violations());
        assertEquals(Outcome.PASS, run.check("linearizable").outcome());
    }

    @Test
    void lockIsAvailableWhileAMinorityOfStoresIsDown() {
        LockRun run = run(3, 5).clients(2, 20 * MS, 5 * SECOND);
        run.simulation.kill(run.servers.get(0), CrashPolicy.LOSE_UNSYNCED);
        run.simulation.kill(run.servers.get(3), CrashPolicy.LOSE_UNSYNCED);
        run.until(10 * SECOND);
        assertTrue(run.sections() > 30, "sections: " + run.sections());
    }

    @Test
    void lockOfADeadHolderIsFreeWhenItsKeysExpire() {
        LockRun run = run(4, 3, "ttl", "1s")
                .clients(2, 5 * MS, 5 * SECOND, "length", "50ms")
                .until(SECOND);
        NodeId dead = run.holder();
        run.simulation.kill(dead, CrashPolicy.LOSE_UNSYNCED);
        long before = run.sections();
        run.until(5 * SECOND);
        assertTrue(run.sections() > before + 10);
        assertEquals(List.of(), run.violations());
    }

    @Test
    void setThatArrivesAfterItsDeleteIsIgnored() {
        // Two of three stores seem silent, so the client unlocks all after 50 ms; then its sets arrive.
        List<Delivery> late = List.of(
                new Delivery("c1", "n1", "SetIfAbsent", 1, 60 * MS, null),
                new Delivery("c1", "n2", "SetIfAbsent", 1, 60 * MS, null));
        NetworkConfig network =
                new NetworkConfig(Distribution.constant(MS), Probability.NEVER, Probability.NEVER, List.of(), late);
        LockRun run = new LockRun(
                        new Redlock(), 7, new SimulationConfig(network, DiskConfig.DEFAULT, 1_000_000), 4, "ttl", "10s")
                .clients(1, 20 * MS, 5 * SECOND)
                .until(5 * SECOND);
        assertTrue(run.sections() > 50, "sections: " + run.sections());
    }

    private static LockRun doubled(String to, String kind, String... options) {
        List<Delivery> twice = List.of(new Delivery("c1", to, kind, 1, MS, 2 * MS));
        NetworkConfig network =
                new NetworkConfig(Distribution.constant(MS), Probability.NEVER, Probability.NEVER, List.of(), twice);
        DiskConfig disk = new DiskConfig(
                Distribution.constant(MS), Distribution.constant(MS), Distribution.constant(5 * MS), Long.MAX_VALUE);
        return new LockRun(new Redlock(), 8, new SimulationConfig(network, disk, 1_000_000), 2, options)
                .clients(1, MS, 5 * SECOND)
                .until(SECOND);
    }

    @Test
    void duplicateStartOfACriticalSectionIsIgnoredByTheResource() {
        LockRun run = doubled("n2", "ReadCells", "fencing", "true");
        assertTrue(run.sections() > 5);
        assertEquals(0, run.count("use", Operation.Outcome.INFO));
    }

    @Test
    void repeatedSetOfADurableKeySucceeds() {
        LockRun run = doubled("n1", "SetIfAbsent", "durable", "true");
        long begun = run.count("acquire", Operation.Outcome.OK) + run.count("acquire", Operation.Outcome.OPEN);
        assertEquals(begun, run.sent("SetIfAbsent"));
    }

    @Test
    void ttlShorterThanTheRoundTripGrantsNoLock() {
        LockRun run = new LockRun(new Redlock(), 5, LockRun.calm(20 * MS), 4, "ttl", "30ms")
                .clients(2, 20 * MS, SECOND)
                .until(10 * SECOND);
        assertEquals(0, run.count("acquire", Operation.Outcome.OK));
        assertEquals(Outcome.FAIL, run.check("deadlock-free", "patience", "5s").outcome());
    }

    @Test
    void longCriticalSectionLosesTheLockUnlessItIsExtended() {
        LockRun lost = run(6, 3, "ttl", "200ms", "checks-lease", "true")
                .clients(1, MS, SECOND, "length", "1s")
                .until(5 * SECOND);
        assertEquals(0, lost.sections());
        LockRun kept = run(6, 3, "ttl", "200ms", "prolong", "true", "checks-lease", "true")
                .clients(1, MS, 5 * SECOND, "length", "1s");
        kept.until(5 * SECOND);
        assertTrue(kept.sections() >= 4, "sections: " + kept.sections());
    }

    @Test
    void quorumBelowAMajorityOrAboveAllStoresIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> run(1, 5, "quorum", "6"));
        assertThrows(IllegalArgumentException.class, () -> run(1, 5, "quorum", "2"));
        assertThrows(IllegalArgumentException.class, () -> run(1, 5, "ttl", "0s"));
    }

    private static void survives(String durable) {
        for (int seed = 0; seed < 50; seed++) {
            LockRun run = new LockRun(
                            new Redlock(),
                            seed,
                            LockRun.weather(),
                            6,
                            "ttl",
                            "1s",
                            "store-timeout",
                            "100ms",
                            "durable",
                            durable,
                            "expiry-clock",
                            "monotonic",
                            "fencing",
                            "true")
                    .clients(3, 20 * MS, 2 * SECOND);
            LockChaos.on(run, seed, 10 * SECOND);
            run.assertRecovers(10 * SECOND, 15 * SECOND, 6, "seed " + seed + ", durable " + durable);
        }
    }

    @Test
    void exclusionHoldsIfStoresWaitForTheTtlAfterARestart() {
        survives("false");
    }

    @Test
    void exclusionHoldsWithDurableKeys() {
        survives("true");
    }
}
