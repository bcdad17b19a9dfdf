package dev.orrery.scenarios.library;

import static dev.orrery.scenarios.library.InlineScenarios.assertPasses;

import org.junit.jupiter.api.Test;

/** Scenarios that exposed bugs in the locks. */
final class LockRegressionTest {
    @Test
    void retriedReleaseKeepsTheKeyOfANewerAcquisition() {
        assertPasses(0, """
                name: late-release
                system: {name: raft-lease-lock, servers: 3, options: {lease: 60s}}
                duration: 13s
                workload: {name: scheduled-job, clients: 2, timeout: 1s, options: {period: 5s, length: 3s, max-hold: 1500ms}}
                faults:
                  - {clock-jump: {target: c2, by: -1s}, at: 1s}
                  - {partition: {between: [holder, servers]}, at: 6400ms, for: 4100ms}
                checks: [mutual-exclusion]
                """);
    }

    @Test
    void failedTryDuringTheLockDelayLeavesNoEntry() {
        assertPasses(1, """
                name: try-during-delay
                system: {name: raft-lock, servers: 3, options: {lease: 15s, lock-delay: 15s}}
                duration: 3m
                workload: {name: scheduled-job, clients: 3, options: {period: 30s, length: 1s}}
                faults:
                  - {kill: {target: holder, restart-after: 1s}, when: {event: lock-acquired, after: 3ms}}
                thresholds: {missed-periods: "<= 2"}
                """);
    }

    @Test
    void failedAcquisitionDeletesTheKeyOfAnUnconfirmedRelease() {
        assertPasses(1, """
                name: orphaned-key
                system: {name: raft-lease-lock, servers: 3, options: {lease: 60s, renewal-interval: 500ms}}
                duration: 18s
                workload: {name: scheduled-job, clients: 2, timeout: 1s, options: {period: 5s, length: 1s}}
                faults:
                  - {clock-jump: {target: c2, by: -3s}, at: 1s}
                  - {partition: {between: [c1, servers]}, at: 5500ms, for: 7s}
                checks: [mutual-exclusion]
                thresholds: {missed-periods: "<= 0"}
                """);
    }

    @Test
    void holderRetriesAKeepAliveUntilItsLeaseExpires() {
        assertPasses(1, """
                name: short-outage
                system: {name: raft-lease-lock, servers: 3, options: {lease: 9s}}
                duration: 12s
                workload: {name: leader-election, clients: 2}
                faults: [{partition: {between: [holder, servers]}, at: 3s, for: 4s}]
                thresholds: {needless-losses: "<= 0"}
                """);
    }
}
