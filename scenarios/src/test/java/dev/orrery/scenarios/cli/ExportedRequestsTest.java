package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The reports on the exports of generated runs. These runs have no warm-up, which an export would not show. */
final class ExportedRequestsTest {
    private static final List<String> LIMITS = List.of(
            "op-latency.p50: <50ms",
            "op-latency.p90: <3s",
            "op-latency.p99: <1ms",
            "op-latency.max: <3s",
            "op-latency.mean: <2s",
            "failed: <40%",
            "unknown: <1%",
            "answered: >90%");

    @TempDir
    private Path folder = Path.of("");

    private static String scenario(int seed) {
        RandomStream random = new RandomStream(seed);
        return """
                name: exported
                system: {name: %s, nodes: 3}
                duration: 4s
                warm-up: 0s
                workload: {name: register, rate: %s/s, timeout: %sms}
                faults: [{pause: all, at: 1s, for: %sms}]
                thresholds: {%s}
                """.formatted(
                List.of("raft-kv", "multi-paxos-kv").get(seed % 2),
                10 + random.below(20),
                500 + random.below(500),
                100 + random.below(1900),
                LIMITS.stream().map(limit -> limit.replace(": ", ": '") + "'").collect(Collectors.joining(", ")));
    }

    private String export(int seed, String format) throws IOException {
        return export(scenario(seed), seed, format);
    }

    private String export(String text, int seed, String format) throws IOException {
        Path file = folder.resolve("requests");
        Path scenario = Files.writeString(folder.resolve("exported.yaml"), text);
        orrery("run", scenario.toString(), "--seed=" + seed, "--out=" + folder.resolve("runs"));
        Outcome outcome = orrery("export", folder.resolve("runs/latest").toString(), "--to=" + format, "--out=" + file);
        assertEquals(0, outcome.exitCode(), outcome::toString);
        return file.toString();
    }

    @ParameterizedTest
    @CsvSource({"1, csv", "2, csv", "3, csv", "4, jepsen-edn", "5, jepsen-edn", "6, elle-json"})
    void reportAgreesWithTheRun(int seed, String format) throws IOException {
        List<String> words = new ArrayList<>(
                List.of("report", export(seed, format), "--json", "--no-charts", "--out=" + folder.resolve("report")));
        LIMITS.forEach(limit -> words.add("--threshold=" + limit));
        JsonNode report =
                new JsonMapper().readTree(orrery(words.toArray(String[]::new)).out());
        RunResult run = Runs.run(Brittle.read(scenario(seed)), new Seed(seed), RunOptions.LEAN)
                .result();
        for (int i = 0; i < LIMITS.size(); i++) {
            RunResult.Threshold expected = run.thresholds().get(i);
            JsonNode found = report.get("thresholds").get(i);
            assertEquals(expected.verdict().word(), found.get("verdict").asString(), "seed " + seed + ": " + found);
            if (expected.verdict() != Verdict.INCONCLUSIVE) {
                assertEquals(expected.value(), found.get("value").asString(), "seed " + seed + ": " + found);
            }
        }
    }

    @Test
    void balanceReadsTheKeysOfAnExport() throws IOException {
        Outcome outcome = orrery(
                "balance",
                "-a",
                "ketama",
                "-n",
                "a,b",
                "-k",
                export(1, "csv"),
                "--no-ranking",
                "--no-charts",
                "--out=" + folder.resolve("balance"));
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    @Test
    void scenarioReplaysAnExport() throws IOException {
        export(1, "csv");
        Path replay = Files.writeString(
                folder.resolve("replay.yaml"),
                "{name: replay, system: {name: load-balancer, nodes: 2}, duration: 5s, workload: {name: requests, arrivals: {file: requests}}}");
        Outcome outcome = orrery("run", replay.toString(), "--seed=1", "--out=" + folder.resolve("runs"));
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource({"csv, failed<21%, 3", "jepsen-edn, answered>80%, 1", "csv, failed<50%, 0"})
    void limitThatDependsOnABacklogNeedsTheTimeoutThatAHistoryStates(String format, String limit, int exitCode)
            throws IOException {
        // With seed 1, 31% of the requests are not answered in the run, most of them because they are late.
        String backlog = """
                name: backlog
                system: {name: raft-kv, nodes: 3}
                duration: 8s
                warm-up: 0s
                workload: {name: register, clients: 3, rate: 20/s, timeout: 700ms}
                faults: [{pause: all, at: 2s, for: 3s}]
                """;
        Outcome outcome = orrery(
                "report",
                export(backlog, 1, format),
                "--threshold=" + limit,
                "--no-charts",
                "--out=" + folder.resolve("report"));
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource({"raft-kv, register", "raft-txn, list-append", "raft-txn, rw-register"})
    void checkReadsAnExport(String system, String workload) throws IOException {
        String file = export(scenario(2).replace("raft-kv", system).replace("register", workload), 2, "csv");
        Outcome outcome = orrery("check", file);
        assertEquals(0, outcome.exitCode(), () -> "seed 2: " + outcome);
    }

    @Test
    void checkFindsAWrongCasInAnExport() throws IOException {
        Path file = Path.of(export(2, "csv"));
        Files.writeString(file, Files.readString(file).replace(",false,ok,", ",true,ok,"));
        assertEquals(1, orrery("check", file.toString()).exitCode(), "seed 2");
    }
}
