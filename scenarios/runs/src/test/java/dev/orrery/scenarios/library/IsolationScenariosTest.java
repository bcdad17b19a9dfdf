package dev.orrery.scenarios.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each isolation level prevents the anomalies that it must, and that the bundled scenarios show those that it allows. */
final class IsolationScenariosTest {
    private static final String LOCK_DB = "{name: lock-db, nodes: 3}";

    private static RunResult run(String name, String system, String check) throws IOException {
        return run(text(name).replace(LOCK_DB, system).replace("checks: [serializable]", "checks: [" + check + "]"));
    }

    private static String text(String name) throws IOException {
        try (InputStream in = Library.open("transactions/" + name)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(text.contains(LOCK_DB), text);
            return text;
        }
    }

    private static RunResult run(String text) {
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("changed", text).scenario(), text);
        return Runs.run(Subject.of(scenario, text), new Seed(1), RunOptions.LEAN)
                .result();
    }

    private static String lockDb(String isolation) {
        return "{name: lock-db, nodes: 3, options: {isolation: " + isolation + "}}";
    }

    @ParameterizedTest
    @CsvSource({
        "g0-dirty-write, , , ",
        "g1a-aborted-read, G1a, , ",
        "g1b-intermediate-read, G1b, , ",
        "g1c-circular-information-flow, G1c, , ",
        "otv-observed-transaction-vanishes, G-single, , ",
        "pmp-predicate-many-preceders, G-single, G-single, G-single",
        "p4-lost-update, lost-update, lost-update, ",
        "g-single-read-skew, G-single, G-single, ",
        "g2-item-write-skew, G2-item, G2-item, ",
        "g2-phantom, G2, G2, G2",
    })
    void weakLevelsAllowOnlyTheAnomaliesThatTheyMay(
            String name, String uncommitted, String committed, String repeatable) throws IOException {
        assertAnomaly(uncommitted, run(name, lockDb("read-uncommitted"), "serializable"));
        assertAnomaly(committed, run(name, lockDb("read-committed"), "serializable"));
        assertAnomaly(repeatable, run(name, lockDb("repeatable-read"), "serializable"));
        assertAnomaly(null, run(name, lockDb("repeatable-read"), "repeatable-read"));
        assertAnomaly(null, run(name, lockDb("read-uncommitted"), "read-uncommitted"));
        assertAnomaly(null, run(name, lockDb("read-committed"), "read-committed"));
        for (String system : List.of("lock-db", "raft-txn", "raft-kv", "multi-paxos-kv")) {
            assertAnomaly(null, run(name, "{name: " + system + ", nodes: 3}", "strict-serializable"));
        }
        for (String time : List.of("oracle", "hybrid", "interval")) {
            String system = "{name: raft-txn, nodes: 3, options: {time: " + time + "}}";
            assertAnomaly(null, run(name, system, "strict-serializable"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock-db", "raft-txn", "'raft-txn', options: {time: hybrid}", "raft-kv"})
    void transactionThatItsClientForgetsIsAbortedAndOthersGoOn(String system) {
        RunResult result = run("""
                name: forgotten
                system: {name: %s, nodes: 3}
                duration: 9s
                workload:
                  name: script
                  clients: 2
                  timeout: 6s
                  options: {steps: c1 append x 1; c2 append x 2; c2 commit, every: 2500ms}
                thresholds: {answered: ">= 50%%"}
                """.formatted(system));

        assertEquals(Verdict.PASS, result.outcome().verdict());
        assertEquals(1, result.operations().ok());
        assertEquals(1, result.operations().fail());
    }

    @ParameterizedTest
    @ValueSource(strings = {"detect", "probes"})
    void deadlockBetweenServersEndsLongBeforeATimeout(String policy) {
        RunResult result = run("""
                name: deadlock
                system: {name: lock-db, nodes: 3, options: {deadlock: %s, lock-timeout: 30s}}
                duration: 4s
                workload:
                  name: script
                  clients: 2
                  timeout: 60s
                  options: {steps: c1 append d 1; c2 append k 1; c1 append k 2; c2 append d 2; c1 commit; c2 commit}
                """.formatted(policy));

        assertEquals(1, result.operations().ok());
        assertEquals(1, result.operations().fail());
    }

    /** While the coordinator of c1 pauses, its lease ends, and c2 appends to the same list. */
    @ParameterizedTest
    @CsvSource({"none, PASS", "D17, FAIL"})
    void transactionWhoseLeaseEndedIsRefused(String mutant, Verdict verdict) {
        RunResult result = run("""
                name: lost-lease
                system: {name: lock-db, nodes: 5, options: {locks: service, lease: 100ms, mutant: %s}}
                duration: 4s
                network: {latency: {distribution: exponential, mean: 1ms}}
                workload:
                  name: script
                  clients: 3
                  timeout: 6s
                  options: {steps: c1 append x 1; c2 append x 2; c2 commit; c1 commit; c3 r x; c3 commit, every: 300ms}
                faults:
                  - pause: {target: {nodes: [n4]}}
                    at: 600ms
                    for: 700ms
                """.formatted(mutant));

        assertEquals(verdict, result.outcome().verdict(), () -> result.checks().toString());
    }

    /** Runs random transactions with the seed 1. */
    private static RunResult runRandom(String isolation, String options) {
        return run("""
                name: random
                system: %s
                duration: 2s
                workload: {name: list-append, clients: 6, keys: {count: 12}, options: {appends-per-key: 2, %s}}
                checks: [serializable]
                """.formatted(lockDb(isolation), options));
    }

    @ParameterizedTest
    @CsvSource({"repeatable-read, 0, PASS", "repeatable-read, 50, FAIL", "serializable, 50, PASS"})
    void randomReadsOfRangesMeetPhantomsUnlessGapsAreLocked(String isolation, int ranges, Verdict verdict) {
        RunResult result = runRandom(isolation, "pause: 0s..20ms, ranges: " + ranges);

        assertEquals(verdict, result.outcome().verdict(), () -> result.checks().toString());
    }

    /** Six clients, each with one step and one pause of 300 ms at a time, start 6 transactions each in 1.8 s. */
    @ParameterizedTest
    @CsvSource({"0, 36, 0", "100, 0, 36"})
    void clientEndsItsTransactionAfterItsPause(int rollbacks, long committed, long aborted) {
        RunResult result = run("""
                name: random
                system: %s
                duration: 1800ms
                workload: {name: list-append, clients: 6, think: 0s, options: {max-steps: 1, reads: 100, pause: 300ms, rollbacks: %d}}
                checks: [serializable]
                """.formatted(lockDb("serializable"), rollbacks));

        assertEquals(
                List.of(committed, aborted),
                List.of(
                        result.requests().counts().ok(),
                        result.requests().counts().failed()));
    }

    private static void assertAnomaly(@Nullable String anomaly, RunResult result) {
        String checks = result.checks().toString();
        assertEquals(anomaly == null ? Verdict.PASS : Verdict.FAIL, result.amongSeeds(), checks);
        assertTrue(anomaly == null || checks.contains(anomaly), checks);
    }
}
