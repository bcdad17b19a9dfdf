package dev.orrery.scenarios.library;

import static dev.orrery.scenarios.library.RecoveryRuns.sent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests of {@code raft-txn} while groups change or lose their leaders. */
final class TransactionRecoveryTest {
    @Test
    void deposedLeaderDoesNotVoteOnItsLostReadLocks() {
        FinishedRun run = RecoveryRuns.run(12, """
                system: {name: raft-txn, nodes: 6}
                duration: 2s
                workload:
                  name: list-append
                  clients: 2
                  think: 1h
                  timeout: 2s
                  operations:
                    - {client: c1, at: 1s, f: txn, value: [[r, 1, null], [r, 2, null], [r, 3, null], [r, 4, null]]}
                    - {client: c2, at: 1310ms, f: txn, value: [[append, 1, a], [append, 2, a], [append, 3, a], [append, 4, a]]}
                faults:
                  - {transfer-leadership: {target: n1}, at: 700ms}
                  - {partition: {between: [n1, [n4, n5, n6]]}, at: 990ms, for: 360ms}
                  - {partition: {between: [n1, [n2, n3]]}, at: 1120ms, for: 500ms}
                """);

        assertEquals(Verdict.PASS, run.result().outcome().verdict(), "seed 12");
    }

    @Test
    void reelectedLeaderDoesNotExecuteADuplicate() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: raft-txn, nodes: 3}
                duration: 3s
                network: {latency: 1ms, deliveries: [{from: c1, to: n1, kind: Run, number: 1, after: 1ms, again: 500ms}]}
                workload:
                  name: list-append
                  clients: 1
                  think: 1h
                  operations:
                    - {client: c1, at: 1s, f: txn, value: [[append, 1, a1]]}
                    - {client: c1, at: 2s, f: txn, value: [[r, 1, null]]}
                faults:
                  - {transfer-leadership: {target: n1}, at: 700ms}
                  - {transfer-leadership: {target: n2}, at: 1100ms}
                  - {transfer-leadership: {target: n1}, at: 1300ms}
                """);

        assertEquals(
                List.of(List.of("r", 1L, List.of("a1"))), run.history().get(1).output(), "seed 1");
    }

    @Test
    void deposedCoordinatorExecutesNoFurtherStep() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: raft-txn, nodes: 3}
                duration: 2s
                workload: {name: script, clients: 1, timeout: 6s, options: {start: 1s, every: 400ms, steps: "c1 r a; c1 r b; c1 commit"}}
                faults: [{transfer-leadership: {target: follower}, at: 1200ms}]
                """);

        assertEquals(1, sent(run, "Execute"), "seed 1");
    }

    @Test
    void deposedLeaderDropsItsMessagesToItself() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: raft-txn, nodes: 3}
                duration: 4s
                workload: {name: script, clients: 1, timeout: 6s, options: {start: 1s, every: 400ms, steps: "c1 r a; c1 r b; c1 commit"}}
                faults: [{pause: leader, at: 1050ms, for: 1s}]
                """);

        assertEquals(1, sent(run, "Inquiry"), "seed 1");
    }

    @Test
    void expiredTransactionStopsAskingTheOracle() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: raft-txn, nodes: 6, options: {time: oracle}}
                duration: 4s
                workload: {name: list-append, clients: 8, rate: 40/s, timeout: 200ms}
                faults: [{partition: {between: [n1, [n2, n3]]}, at: 1s}, {partition: {between: [n2, n3]}, at: 1s}]
                """);

        // Each transaction may retry every 5 ms for 100 ms.
        assertTrue(sent(run, "TakeTimestamp") <= run.history().size() * 20L, "seed 1");
    }

    @Test
    void retriesToALeaderlessParticipantDoNotAccumulate() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: raft-txn, nodes: 6, options: {time: hybrid, commit: parallel}}
                duration: 4s
                workload:
                  name: rw-register
                  clients: 1
                  think: 1h
                  timeout: 30s
                  operations: [{client: c1, at: 1s, f: txn, value: [[w, 1, a1], [w, 2, a1], [w, 3, a1], [w, 4, a1], [w, 5, a1]]}]
                faults: [{partition: {between: [n1, [n2, n3]]}, at: 900ms}, {partition: {between: [n2, n3]}, at: 900ms}]
                """);

        // One request may be retried every 5 ms, from 1 s on.
        assertTrue(sent(run, "ConfirmIntents") <= run.result().extent().virtualNanos() / 5_000_000 - 200, "seed 1");
    }
}
