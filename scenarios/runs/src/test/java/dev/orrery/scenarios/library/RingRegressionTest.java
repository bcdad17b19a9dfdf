package dev.orrery.scenarios.library;

import static dev.orrery.scenarios.library.InlineScenarios.assertPasses;

import org.junit.jupiter.api.Test;

/** Scenarios that exposed bugs in the store on the hash ring. */
final class RingRegressionTest {
    @Test
    void expiredHintDoesNotResurrectADeletedValue() {
        assertPasses(1, """
                name: expired-hint
                system: {name: dynamo-kv, nodes: 3, options: {hints: true, tombstone-grace: 1s, handoff-every: 10s}}
                duration: 9s
                workload: {name: mv-register, clients: 2, rate: 30/s, keys: 30, mix: {read: 1, write: 1, delete: 1}}
                faults:
                  - {kill: {target: n3, restart-after: 2s}, at: 100ms}
                """);
    }
}
