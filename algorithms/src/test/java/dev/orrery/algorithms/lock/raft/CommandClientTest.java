package dev.orrery.algorithms.lock.raft;

import dev.orrery.algorithms.lock.lease.RaftLeaseLock;
import dev.orrery.algorithms.lock.system.LockRun;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class CommandClientTest {
    private static final long MS = LockRun.MS;
    private static final long SECOND = LockRun.SECOND;

    static List<ReplicatedLock> locks() {
        return List.of(new RaftLock(), new RaftLeaseLock());
    }

    @ParameterizedTest
    @MethodSource("locks")
    void commandsOfAbandonedAcquisitionsDoNotProlongAnOutage(ReplicatedLock lock) {
        LockRun run = new LockRun(lock, 1, LockRun.calm(20 * MS), 4)
                .clients(1, MS, 300 * MS)
                .until(2 * SECOND);
        run.simulation.partition(List.of(run.servers.subList(0, 3)));
        run.until(32 * SECOND);
        run.simulation.healNetwork();
        run.assertRecovers(34 * SECOND, 36 * SECOND, 1, "seed 1");
    }
}
