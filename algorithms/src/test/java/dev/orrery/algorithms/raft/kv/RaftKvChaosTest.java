package dev.orrery.algorithms.raft.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.statemachine.KvRun;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.random.Probability;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clusters under random faults: all invariants hold, the history is linearizable, and clients are served again after a heal.
 */
@Tag("seeds")
final class RaftKvChaosTest {
    private static final long MS = KvRun.MS;
    private static final long SECOND = KvRun.SECOND;
    private static final int SEEDS = Boolean.getBoolean("orrery.allSeeds") ? 20 : 4;

    private static KvRun run(long seed, int servers, boolean disks, String... options) {
        KvRun run = new KvRun(new RaftKv(), seed, KvRun.weather(), servers, options).clients(4, 20 * MS, SECOND);
        Chaos.on(run, seed, 8 * SECOND, disks);
        run.simulation.runUntil(8 * SECOND);
        int before = run.history.count(Operation.Outcome.OK);
        run.simulation.runUntil(12 * SECOND);
        String which = "seed " + seed + ", " + servers + " servers";
        assertEquals(List.of(), run.violations(), which);
        CheckResult linearizable = run.linearizable();
        assertEquals(Outcome.PASS, linearizable.outcome(), which + ": " + linearizable.message());
        assertTrue(run.history.count(Operation.Outcome.OK) > before, which + ": no client is answered after the heal");
        return run;
    }

    @Test
    void fiveServersStayCorrectThroughCrashesPartitionsAndPauses() {
        for (int seed = 0; seed < SEEDS; seed++) {
            run(seed, 5, false);
        }
    }

    @Test
    void threeServersStayCorrectThroughFailingDisks() {
        for (int seed = 0; seed < SEEDS; seed++) {
            run(seed, 3, true);
        }
    }

    @Test
    void clusterWithSnapshotsInSmallChunksStaysCorrect() {
        String[] options = {"snapshot-after", "20", "snapshot-keep", "5", "snapshot-chunk", "100"};
        for (int seed = 0; seed < SEEDS; seed++) {
            run(seed, 3, true, options);
            run(100 + seed, 5, true, options);
        }
    }

    @Test
    void clusterWithReadIndexReadsStaysCorrect() {
        for (int seed = 0; seed < SEEDS; seed++) {
            run(seed, 5, true, "reads", "read-index");
            run(seed, 5, true, "reads", "lease", "lease", "140ms", "leader-stickiness", "true");
            run(
                    seed,
                    3,
                    true,
                    "reads",
                    "lease",
                    "leader-stickiness",
                    "true",
                    "check-quorum",
                    "true",
                    "snapshot-after",
                    "20",
                    "pre-vote",
                    "false");
        }
    }

    @Test
    void clusterWithPipeliningStaysCorrect() {
        for (int seed = 0; seed < SEEDS; seed++) {
            run(seed, 5, true, "max-inflight", "8", "max-entries", "2", "max-inflight-bytes", "600");
            run(seed, 3, true, "max-inflight", "100", "snapshot-after", "20", "reads", "read-index");
            run(seed, 5, false, "max-inflight", "2", "max-entries", "1", "snapshot-after", "10");
        }
    }

    /** Undetected corruption may violate any property, but the run is checked like any other. */
    @Test
    void corruptedMessagesDoNotAbortTheRun() {
        for (int seed = 0; seed < 10; seed++) {
            KvRun run = new KvRun(
                            new RaftKv(), seed, KvRun.weather(), 3, "snapshot-after", "20", "snapshot-chunk", "100")
                    .clients(4, 20 * MS, SECOND);
            run.simulation.impose(
                    new LinkCondition.Corrupting(Probability.percent(5), Probability.NEVER, false),
                    (from, to) -> true,
                    "corrupt");
            run.simulation.runUntil(4 * SECOND);
            run.linearizable();
        }
    }

    @Test
    void clusterWithoutPreVoteAndBatchingStaysCorrect() {
        for (int seed = 0; seed < SEEDS; seed++) {
            run(
                    seed,
                    5,
                    true,
                    "pre-vote",
                    "false",
                    "max-entries",
                    "1",
                    "election-timeout",
                    "60ms..120ms",
                    "heartbeat",
                    "20ms");
        }
    }
}
