package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Workloads of transactions on all systems that offer them. */
@Tag("slow")
final class TransactionsTest {

    private static CheckVerdict isolation(String system, String workload, long seed) {
        String text = """
                name: transactions
                system: %s
                duration: 4s
                network: {latency: {distribution: exponential, mean: 2ms}, loss: 1%%}
                workload: {name: %s, clients: 8, rate: 200/s}
                faults:
                  - partition: {target: {nodes: [n1]}}
                    at: 1s
                    for: 1s
                """.formatted(system, workload);
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("transactions", text).scenario(), text);
        return Runs.run(Subject.of(scenario, text), new Seed(seed), RunOptions.LEAN)
                .result()
                .checks()
                .get(0);
    }

    @ParameterizedTest
    @CsvSource({
        "raft-kv, list-append, strict-serializable",
        "raft-kv, rw-register, strict-serializable",
        "raft-kv, long-fork, strict-serializable",
        "raft-kv, bank, total",
        "raft-kv, predicate, serializable",
        "multi-paxos-kv, list-append, strict-serializable",
        "multi-paxos-kv, bank, total",
        "lock-db, list-append, strict-serializable",
        "lock-db, bank, total",
        "lock-db, predicate, serializable",
        "raft-txn, list-append, strict-serializable",
        "raft-txn, bank, total",
        "raft-txn, predicate, serializable"
    })
    void transactionsHaveThePromisedLevel(String system, String workload, String level) {
        CheckVerdict verdict = isolation("{name: " + system + ", nodes: 3}", workload, 1);
        assertEquals(level, verdict.name());
        assertEquals(Verdict.PASS, verdict.verdict(), verdict::message);
        assertTrue(
                verdict.message().matches("[0-9]{3} (transactions show no violation|reads found the same total)"),
                verdict::message);
    }

    @ParameterizedTest
    @CsvSource({
        "oracle, list-append, strict-serializable",
        "oracle, bank, total",
        "hybrid, list-append, strong-session-serializable",
        "hybrid, rw-register, strong-session-serializable",
        "interval, list-append, strict-serializable",
        "interval, long-fork, strict-serializable"
    })
    void transactionsWithTimestampsHaveThePromisedLevel(String time, String workload, String level) {
        CheckVerdict verdict = isolation("{name: raft-txn, nodes: 3, options: {time: " + time + "}}", workload, 1);
        assertEquals(level, verdict.name());
        assertEquals(Verdict.PASS, verdict.verdict(), verdict::message);
    }

    @Test
    void reportShowsWhichTransactionsWaitedForAServerThatWasDown() {
        String text = """
                name: waits
                system: {name: lock-db, nodes: 3}
                duration: 3s
                workload: {name: list-append, clients: 8, rate: 100/s, timeout: 1s, keys: {count: 12}}
                faults:
                  - kill: {target: {nodes: [n1]}, restart-after: 10s}
                    at: 1s
                """;
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("waits", text).scenario());
        List<Exhibit> exhibits = Runs.run(Subject.of(scenario, text), new Seed(1), RunOptions.DEFAULT)
                .result()
                .exhibits();

        assertTrue(
                exhibits.get(0) instanceof Exhibit.Table waits
                        && waits.columns().get(4).equals("Which waited for")
                        && waits.rows().stream().anyMatch(row -> row.get(4).equals("n1 (down)")),
                exhibits::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"locks", "oracle", "hybrid", "interval"})
    void clientsOfALostCoordinatorDoNotWaitForTheirTimeout(String time) {
        String text = """
                name: lost
                system: {name: raft-txn, nodes: 3, options: {time: %s}}
                duration: 4s
                workload: {name: list-append, clients: 8, rate: 100/s, timeout: 2s}
                faults:
                  - kill: {target: {nodes: [n1]}, restart-after: 10s}
                    at: 1s
                """.formatted(time);
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("lost", text).scenario());
        RunResult result = Runs.run(Subject.of(scenario, text), new Seed(1), RunOptions.DEFAULT)
                .result();
        assertTrue(result.outcome().expected(), () -> result.outcome().reason());
        long longest =
                result.requests().latency(LatencyFigures.ALL).orElseThrow().max();
        assertTrue(longest < 1_000_000_000, () -> "seed 1: " + longest);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "{name: raft-txn, nodes: 3}; [{kill: {target: {nodes: [n1, n2]}, restart-after: 10s}, at: 1s}];"
                        + " group 0 \\(n1, n2, n3\\) had no leader",
                "{name: lock-db, nodes: 9, options: {deadlock: no-wait, range-locks: table}}; [];"
                        + " [0-9]+ transactions were aborted, most because of: conflict"
            })
    void outagesHaveAReason(String system, String faults, String reason) {
        String text = """
                name: outage
                system: %s
                duration: 4s
                network: {latency: {distribution: exponential, mean: 5ms}}
                workload: {name: predicate, clients: 12, rate: 300/s, timeout: 900ms}
                faults: %s
                """.formatted(system, faults);
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("outage", text).scenario(), text);
        RunResult result = Runs.run(Subject.of(scenario, text), new Seed(1), RunOptions.DEFAULT)
                .result();
        String found = result.outages().get(result.outages().size() - 1).reason();
        assertTrue(Pattern.compile(reason).matcher(found).find(), found);
    }

    @Test
    void groupsThatShareOnlySomeServersKeepTheirLogsApart() {
        String text = """
                name: some-shared
                system: {name: raft-txn, nodes: 5, options: {time: hybrid, groups: 2}}
                duration: 2s
                workload: {name: list-append, clients: 8, rate: 100/s}
                """;
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("some-shared", text).scenario());
        RunResult result = Runs.run(Subject.of(scenario, text), new Seed(1), RunOptions.LEAN)
                .result();
        assertTrue(result.outcome().expected(), () -> result.outcome().reason());
    }

    @Test
    void transactionThatTakesEffectTwiceIsFound() {
        String mutant = "{name: raft-kv, nodes: 3, options: {mutant: R66}}";
        assertTrue(
                IntStream.range(0, 5)
                        .mapToObj(seed -> isolation(mutant, "list-append", seed))
                        .anyMatch(verdict -> verdict.verdict() == Verdict.FAIL),
                "commands without sessions are applied again when a client retries");
    }
}
