package dev.orrery.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.random.Seed;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Drawn scenarios in which a correct algorithm failed once. */
final class FindingsTest {
    @Test
    void databaseRepeatsARefusalThatWasLost() {
        assertPasses("0x5", """
                system: {name: lock-db, nodes: 2, options: {deadlock: wait-die, range-locks: table, lock-timeout: 30s}}
                duration: 2s
                network: {latency: {distribution: exponential, mean: 1ms}, loss: 5%}
                workload: {name: list-append, clients: 8, rate: 200/s, timeout: 20s, keys: {count: 2}}
                faults: [{pause: {}, at: 100ms, for: 50ms}]
                heal: {at: 200ms, core: all, converge-within: 1s}
                """);
    }

    @Test
    void candidateWhoseTimerWasFiredDoesNotCountAsHearingItsLeader() {
        assertPasses("0x185CDAF072F01834", """
                system: {name: raft-txn, nodes: 3, options: {time: hybrid, clock-bound: 20ms}}
                duration: 1s
                network: {latency: 690us, deliveries: [{from: n3, to: n1, kind: AppendEntries, number: 1, lost: true}]}
                workload: {name: list-append, clients: 1, rate: 100/s, timeout: 600ms, keys: {count: 1}}
                faults:
                  - {timeout: {target: {nodes: [n3]}, timer: election}, at: 1ms}
                  - {timeout: {target: {nodes: [n2]}, timer: election}, at: 10ms}
                checks: [steady-leader]
                """);
    }

    @Test
    void serverThatIsAddedToMultiPaxosIsNotAReplica() {
        assertPasses("0x8", """
                system: {name: multi-paxos-kv, nodes: 3}
                duration: 3s
                workload: {name: register, clients: 1, rate: 20/s}
                faults: [{add-node: {}, at: 1ms}]
                heal: {at: 1s, core: all, converge-within: 1s}
                """);
    }

    @Test
    void serverThatIsAddedToPeersTakesNoPart() {
        assertPasses("0x8", """
                system: {name: suzuki-kasami-lock, nodes: 4}
                duration: 1s
                workload: {name: critical-section, clients: 2}
                faults: [{add-node: {}, at: 100ms}]
                """);
    }

    @Test
    void serverWithManyBlocksFreesUnusedOnesDespiteLostMessages() {
        assertPasses("0x1", """
                system: {name: ring-fs, nodes: 6, options: {block-size: 4096, block-timeout: 5ms, client-retry: 40ms}}
                duration: 3s
                network: {latency: 200us, loss: 5%}
                workload: {name: files, clients: 2, rate: 100/s, keys: {count: 2}}
                heal: {at: 1ms, core: all, converge-within: 1s}
                checks: [no-orphans]
                """);
    }

    @Test
    void serversThatCrashDuringTheirFirstBootHaveNotLostTheirDisks() {
        assertPasses("0x3FF", """
                system: {name: dynamo-kv, nodes: 3}
                duration: 1s
                workload: {name: mv-register, clients: 1, rate: 20/s}
                faults: [{kill: {target: {nodes: [n1, n3]}}, at: 1ms}]
                heal: {at: 100ms, core: all, converge-within: 800ms}
                """);
    }

    @Test
    void requestThatArrivesAfterItsReleaseDoesNotBlockTheLock() {
        assertPasses("0x1", """
                system: {name: central-lock, nodes: 2, options: {lease: 10s}}
                duration: 2s
                network:
                  latency: 1ms
                  deliveries:
                    - {from: c1, to: n1, kind: AcquireLock, number: 1, after: 1ms, again: 100ms}
                    - {from: n1, to: c1, kind: LockGranted, number: 2, lost: true}
                workload: {name: critical-section, clients: 1, think: 200ms, timeout: 20s, options: {length: 10ms}}
                heal: {at: 500ms, core: all, converge-within: 1s}
                """);
    }

    private static void assertPasses(String seed, String keys) {
        String text = "name: finding\n" + keys;
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("finding", text).scenario());
        RunResult result = Runs.run(Subject.of(scenario, text), Seed.parse(seed), RunOptions.LEAN)
                .result();
        assertEquals(
                Verdict.PASS, result.outcome().verdict(), () -> result.checks().toString());
    }
}
