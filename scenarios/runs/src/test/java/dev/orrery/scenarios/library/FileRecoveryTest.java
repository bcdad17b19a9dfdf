package dev.orrery.scenarios.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.history.Operation;
import org.junit.jupiter.api.Test;

/** Tests of {@code ring-fs} after the loss of a block server. */
final class FileRecoveryTest {
    @Test
    void leaseExpiresWhileADeadServerCannotBeExpelled() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: ring-fs, nodes: 6}
                duration: 7s
                workload:
                  name: files
                  clients: 2
                  think: 1h
                  operations:
                    - {client: c1, at: 1s, f: create, key: 1, value: /log}
                    - {client: c1, at: 3s, f: open, key: 1, value: /log}
                    - {client: c2, at: 6s, f: open, key: 1, value: /log}
                faults: [{kill: n6, at: 500ms}, {kill: c1, at: 3500ms}]
                """);

        assertEquals(2L, run.history().get(2).output(), "seed 1");
    }

    @Test
    void writerFindsAReplacementServer() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: ring-fs, nodes: 5, options: {copies: 2}}
                duration: 8s
                workload:
                  name: files
                  clients: 1
                  think: 1h
                  operations:
                    - {client: c1, at: 1s, f: create, key: 1, value: /log}
                    - {client: c1, at: 1500ms, f: append, key: 1, value: [/log, 1, 100]}
                    - {client: c1, at: 6s, f: append, key: 1, value: [/log, 2, 100]}
                faults: [{replace-node: n4, at: 2s}]
                """);

        assertEquals(Operation.Outcome.OK, run.history().get(2).outcome(), "seed 1");
    }

    @Test
    void removedServerGetsNoBlocksAfterAPartition() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: ring-fs, nodes: 5, options: {copies: 1, write-quorum: 1, block-size: 100}}
                duration: 10s
                workload:
                  name: files
                  clients: 1
                  think: 1h
                  operations:
                    - {client: c1, at: 800ms, f: create, key: 1, value: /log}
                    - {client: c1, at: 900ms, f: append, key: 1, value: [/log, 1, 1000]}
                    - {client: c1, at: 8s, f: pread, key: 1, value: [/log, 0, 1000]}
                faults:
                  - {remove-node: {target: n5, leave-after: 6s}, at: 1s}
                  - {partition: {target: n5}, at: 2500ms, for: 2500ms}
                """);
        assertEquals(Operation.Outcome.OK, run.history().get(2).outcome(), "seed 1");
    }

    @Test
    void serverThatIsRemovedWhileExpelledDoesNotRejoin() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: ring-fs, nodes: 6, options: {copies: 1, write-quorum: 1, block-size: 100}}
                duration: 12s
                workload:
                  name: files
                  clients: 1
                  think: 1h
                  operations:
                    - {client: c1, at: 6s, f: create, key: 1, value: /log}
                    - {client: c1, at: 7s, f: append, key: 1, value: [/log, 1, 1000]}
                    - {client: c1, at: 10s, f: pread, key: 1, value: [/log, 0, 1000]}
                faults:
                  - {partition: {target: n6}, at: 500ms, for: 4500ms}
                  - {remove-node: {target: n6, leave-after: 5s}, at: 4s}
                """);
        assertEquals(Operation.Outcome.OK, run.history().get(2).outcome(), "seed 1");
    }
}
