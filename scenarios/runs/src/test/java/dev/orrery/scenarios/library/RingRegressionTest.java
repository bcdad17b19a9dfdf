package dev.orrery.scenarios.library;

import static dev.orrery.scenarios.library.InlineScenarios.assertPasses;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.result.RunResult;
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

    @Test
    void wipedRingBacksOff() {
        RunResult result = InlineScenarios.run(1, """
                name: wiped-ring
                system: {name: dynamo-kv, nodes: 3, options: {partitions: 8}}
                duration: 10s
                workload: {name: mv-register, clients: 1, rate: 1/s}
                faults: [{kill: {target: all, disk: wipe, restart-after: 100ms}, at: 100ms}]
                """);
        long eventsPerSecond =
                result.extent().events() * 1_000_000_000 / result.extent().virtualNanos();
        assertTrue(eventsPerSecond < 2_000, "seed 1: " + eventsPerSecond);
    }

    @Test
    void tombstoneStaysUntilItsCollectorHasSyncedIt() {
        assertPasses(1, """
                name: unsynced-tombstone
                system: {name: dynamo-kv, nodes: 3, options: {tombstone-grace: 500ms, anti-entropy-every: 200ms, partitions: 8}}
                duration: 8s
                workload: {name: mv-register, clients: 3, rate: 60/s, keys: 60, mix: {read: 1, write: 1, delete: 1}}
                faults:
                  - {disk-stall: {target: n3}, at: 2s, for: 4s}
                  - {kill: {target: n3, disk: lose-unsynced, restart-after: 200ms}, at: 5900ms}
                """);
    }

    /** With a delay that doubled, one lost request after the heal stalled a transfer for 640 ms. */
    @Test
    void transferResumesSoonAfterAShortOutage() {
        RunResult result = InlineScenarios.run(0x11C, Library.text("campaign/storage-storm"));
        assertTrue(result.outcome().expected(), "seed 0x11C: " + result.outcome());
    }
}
