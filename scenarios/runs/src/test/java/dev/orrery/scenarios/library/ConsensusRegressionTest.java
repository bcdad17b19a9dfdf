package dev.orrery.scenarios.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Scenarios that exposed real bugs in the replication protocols. */
final class ConsensusRegressionTest {

    /** Asserts that a scenario passes, which needs each of its faults to take place. */
    private static void assertPasses(long seed, String scenario) throws IOException {
        RunResult result = run(seed, scenario);
        assertTrue(result.outcome().expected(), () -> "seed " + seed + ": " + result.outcome());
    }

    private static RunResult run(long seed, String scenario) throws IOException {
        String text = "name: regression\n" + scenario;
        ScenarioReader.Reading reading = ScenarioReader.read("regression", text);
        assertNotNull(reading.scenario(), reading.problems()::toString);
        return Runs.run(Subject.of(reading.scenario(), text), new Seed(seed), RunOptions.LEAN)
                .result();
    }

    @Test
    void deferredElectionTimeoutDoesNotBreakALease() throws IOException {
        assertPasses(1, """
                system: {name: raft-kv, nodes: 3, options: {election-timeout: 150ms..165ms, heartbeat: 100ms, reads: lease, lease: 145ms, leader-stickiness: true, async-storage: false, group-commit: true}}
                duration: 1s
                workload: {name: register, clients: 12, think: 10ms, keys: 1, mix: {read: 4, write: 1}, timeout: 10ms}
                faults:
                  - {transfer-leadership: {target: n1}, at: 400ms}
                  - {disk-stall: {target: n2}, at: 610ms, for: 180ms}
                  - {partition: {between: [n1, n3]}, at: 620ms, for: 370ms}
                  - {partition: {target: n1, direction: from}, at: 740ms, for: 250ms}
                  - {partition: {target: n1, direction: to}, at: 795ms, for: 195ms}
                thresholds: {unavailable: '>= 0s'}
                """);
    }

    @Test
    void restartedServerStandsForElectionDuringItsOwnRemoval() throws IOException {
        assertPasses(1, """
                system: {name: raft-kv, nodes: 1}
                duration: 15s
                workload: {name: register, clients: 2, rate: 10/s}
                faults:
                  - {add-node: {name: n2}, at: 1s}
                  - {transfer-leadership: {target: n2}, at: 2s}
                  - {kill: {target: n1, restart-after: 500ms}, at: 2999ms}
                  - {remove-node: {target: n2, leave-after: 1h}, at: 3s}
                  - {kill: {target: n2, restart-after: 100ms}, at: 3100ms}
                heal: {at: 4s, core: all, converge-within: 10s}
                """);
    }

    @Test
    void replicasElectAPrimaryAfterALostVote() throws IOException {
        assertPasses(1, """
                system: {name: primary-copy, nodes: 3, options: {confirm: majority, fencing: true, heartbeat: 100ms, failover-after: 1s..1100ms}}
                duration: 8s
                workload: {name: register, clients: 2, rate: 20/s}
                faults:
                  - {partition: {between: [n1, n3]}, at: 500ms, for: 500ms}
                  - {kill: {target: n1}, at: 900ms}
                  - {partition: {target: n3, direction: from}, at: 1s, for: 1500ms}
                heal: {at: 3s, core: [n2, n3], converge-within: 4s}
                """);
    }

    @Test
    void restartedReplicaDoesNotVoteAgainstAFencedPrimary() throws IOException {
        assertPasses(1, """
                system: {name: primary-copy, nodes: 3, options: {confirm: majority, fencing: true, heartbeat: 100ms, failover-after: 1s..1010ms}}
                duration: 3s
                workload: {name: register, clients: 2, rate: 20/s, mix: {read: 1}}
                thresholds: {several-leaders: "<= 0s"}
                faults:
                  - {partition: {between: [n1, n3]}, at: 450ms, for: 2s}
                  - {partition: {between: [n1, n2]}, at: 1350ms, for: 1s}
                  - {kill: {target: n2, restart-after: 10ms}, at: 1350ms}
                """);
    }

    @Test
    void lateVoteDoesNotPromoteAReplicaThatFollowsThePrimaryAgain() throws IOException {
        assertPasses(1, """
                system: {name: primary-copy, nodes: 5, options: {confirm: majority, fencing: true, heartbeat: 100ms, failover-after: 1s..1010ms}}
                duration: 4s
                workload: {name: register, clients: 2, rate: 20/s, mix: {read: 1}}
                thresholds: {several-leaders: "<= 0s"}
                faults:
                  - {partition: {between: [n1, n4]}, at: 250ms, for: 3s}
                  - {partition: {between: [n1, n5]}, at: 450ms, for: 1s}
                  - {delay: {target: n3, direction: to, by: 1200ms}, at: 1380ms, for: 70ms}
                  - {partition: {between: [n1, n3]}, at: 1370ms, for: 2s}
                  - {partition: {between: [n1, n5]}, at: 2550ms, for: 1s}
                """);
    }

    @Test
    void serverOutsideTheReplicaSetIsNotPromoted() throws IOException {
        RunResult result = run(1, """
                system: {name: primary-copy, nodes: 3, options: {confirm: majority, fencing: true, heartbeat: 100ms, failover-after: 1s..1010ms}}
                duration: 3s
                workload: {name: register, clients: 2, rate: 20/s, mix: {read: 1}}
                thresholds: {several-leaders: "<= 0s"}
                faults:
                  - {partition: {between: [n1, n3]}, at: 10ms, for: 2s}
                  - {add-node: {name: n4}, at: 20ms}
                """);
        // The partition keeps the primary from adding n4, so that fault does not take place.
        assertEquals(Verdict.PASS, result.amongSeeds(), result.outcome()::toString);
    }

    @Test
    void delayedEntriesFromBeforeARestartDoNotReplaceAcknowledgedWrites() throws IOException {
        assertPasses(1, """
                system: {name: primary-copy, nodes: 3, options: {failover: lease, confirm: majority, fencing: true, heartbeat: 100ms, failover-after: 1s..1010ms}}
                duration: 4s
                workload: {name: register, clients: 4, rate: 100/s, mix: {write: 1}, timeout: 20ms}
                faults:
                  - {disk-stall: {target: n1}, at: 1s, for: 210ms}
                  - {delay: {target: n1, direction: from, by: 600ms}, at: 1s, for: 200ms}
                  - {kill: {target: n1, restart-after: 20ms}, at: 1200ms}
                  - {kill: {target: n1}, at: 1500ms}
                """);
    }

    @Test
    void writesOfAResumedPrimaryOutrankALongerLogEvenIfTheLockServiceRestarted() throws IOException {
        assertPasses(1, """
                system: {name: primary-copy, nodes: 3, options: {failover: lease, confirm: majority, fencing: true, heartbeat: 100ms, failover-after: 1s..1010ms}}
                duration: 4s
                workload: {name: register, clients: 4, rate: 100/s, mix: {write: 1}, timeout: 20ms}
                faults:
                  - {disk-stall: {target: n1}, at: 500ms, for: 710ms}
                  - {kill: {target: n1, restart-after: 20ms}, at: 1200ms}
                  - {partition: {between: [n1, n2]}, at: 1200ms, for: 400ms}
                  - {kill: {target: n1}, at: 1350ms}
                  - {kill: {target: lock-service, restart-after: 5ms}, at: 1200ms}
                """);
    }

    @Test
    void primaryServesReadsAfterAFailedSync() throws IOException {
        assertPasses(1, """
                system: {name: primary-copy, nodes: 3, options: {failover: lease, confirm: majority, fencing: true, heartbeat: 100ms, failover-after: 1s..1010ms}}
                duration: 4s
                workload: {name: register, clients: 2, rate: 20/s, mix: {read: 1}}
                faults:
                  - {disk-sync-error: {target: n2}, at: 600ms, for: 1300ms}
                  - {kill: {target: n1}, at: 500ms}
                heal: {at: 2s, converge-within: 1s}
                """);
    }

    @Test
    void leaderThatIsAlwaysSyncingAcceptsOperatorCommands() throws IOException {
        assertPasses(1, """
                system: {name: raft-kv, nodes: 3, options: {async-storage: false, group-commit: true}}
                duration: 1500ms
                workload: {name: register, rate: 1000/s}
                faults:
                  - {disk-slow: {target: {mode: all}, factor: 10}, at: 500ms, for: 990ms}
                  - {transfer-leadership: {target: {role: follower}}, at: 1s}
                """);
    }

    @Test
    void lockServiceAnnouncesNoTermThatACrashCanUndo() throws IOException {
        assertPasses(1, """
                system: {name: primary-copy, nodes: 3, options: {failover: lease, confirm: majority, fencing: true, heartbeat: 100ms, failover-after: 1s..1010ms}}
                duration: 12s
                workload: {name: register, clients: 2, rate: 20/s}
                faults:
                  - {disk-stall: {target: lock-service}, at: 500ms, for: 4s}
                  - {partition: {between: [n1, lock-service]}, at: 500ms, for: 2s}
                  - {kill: {target: lock-service, disk: lose-unsynced, restart-after: 200ms}, at: 4400ms}
                heal: {at: 5s, core: all, converge-within: 6s}
                """);
    }

    @Test
    void duplicateOfAnOldWatchDoesNotDelayANotification() throws IOException {
        assertPasses(1, """
                system: {name: raft-kv, nodes: 1}
                duration: 19s
                network: {latency: 1ms, deliveries: [{from: c2, to: n1, kind: ClientRequest, number: 2, after: 1ms, again: 5500ms}]}
                workload: {name: watchers, clients: 2, keys: 1, think: 7s, options: {told-within: 1s}}
                """);
    }
}
