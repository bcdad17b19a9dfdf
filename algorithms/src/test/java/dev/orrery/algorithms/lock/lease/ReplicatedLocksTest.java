package dev.orrery.algorithms.lock.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.lock.raft.RaftLock;
import dev.orrery.algorithms.lock.raft.ReplicatedLock;
import dev.orrery.algorithms.lock.system.LockChaos;
import dev.orrery.algorithms.lock.system.LockRun;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests of both locks whose state is replicated by Raft. */
final class ReplicatedLocksTest {
    private static final long MS = LockRun.MS;
    private static final long SECOND = LockRun.SECOND;
    private static final List<ReplicatedLock> LOCKS = List.of(new RaftLock(), new RaftLeaseLock());

    @Test
    void clientsHoldTheLockOneAtATime() {
        for (ReplicatedLock lock : LOCKS) {
            LockRun run = new LockRun(lock, 1, LockRun.calm(MS), 4).clients(4, 20 * MS, 5 * SECOND);
            run.until(10 * SECOND);
            assertTrue(run.sections() > 100, lock.name() + ": " + run.sections());
            assertEquals(List.of(), run.violations(), lock.name());
            assertEquals(Outcome.PASS, run.check("linearizable").outcome(), lock.name());
        }
    }

    @Test
    void holderKeepsTheLockWhenTheLeaderDies() {
        for (ReplicatedLock lock : LOCKS) {
            LockRun run = new LockRun(lock, 2, LockRun.calm(MS), 6, "lease", "3s").clients(3, 20 * MS, 10 * SECOND);
            run.until(2 * SECOND);
            long before = run.sections();
            for (NodeId server : run.servers) {
                if (run.simulation.role(server).equals("leader")) {
                    run.simulation.kill(server, CrashPolicy.LOSE_UNSYNCED);
                }
            }
            run.until(8 * SECOND);
            assertTrue(run.sections() > before + 50, lock.name() + ": " + before + " and then " + run.sections());
            assertEquals(List.of(), run.violations(), lock.name());
        }
    }

    @Test
    void lockOfADeadHolderIsFreeAfterItsSession() {
        for (ReplicatedLock lock : LOCKS) {
            LockRun run = new LockRun(lock, 3, LockRun.calm(MS), 4, "lease", "1s").clients(2, 20 * MS, 10 * SECOND);
            run.until(2 * SECOND);
            run.simulation.kill(run.holder(), CrashPolicy.LOSE_UNSYNCED);
            long before = run.sections();
            run.until(6 * SECOND);
            assertTrue(run.sections() > before + 20, lock.name() + ": " + before + " and then " + run.sections());
            assertEquals(List.of(), run.violations(), lock.name());
        }
    }

    @Test
    @Tag("slow")
    void raftLockIsExclusiveThroughCrashesPausesPartitionsAndClockJumps() {
        survives(new RaftLock(), 50);
    }

    @Test
    void leaseLockIsExclusiveThroughCrashesPausesPartitionsAndClockJumps() {
        survives(new RaftLeaseLock(), 12);
    }

    private static void survives(ReplicatedLock lock, int seeds) {
        for (int seed = 0; seed < seeds; seed++) {
            LockRun run = new LockRun(lock, seed, LockRun.weather(), 6, "lease", "1s", "fencing", "true")
                    .clients(3, 20 * MS, 3 * SECOND);
            LockChaos.on(run, seed, 4 * SECOND);
            run.assertRecovers(6 * SECOND, 9 * SECOND, 1, "seed " + seed);
        }
    }
}
