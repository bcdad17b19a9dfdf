package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.cli.CommandLineRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A run passes only if what its scenario says took place, and the system works at the end. Single runs use seed 1. */
@Tag("slow")
final class DecidingVerdictTest {
    private static final Path INPUTS = Path.of("src/test/resources/dev/orrery/scenarios/defaults");

    @TempDir
    Path out;

    private CommandLineRun.Outcome orrery(String command, Path scenario, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of(command, scenario.toString(), "--out", out.toString(), "--json"));
        arguments.addAll(List.of(options));
        return CommandLineRun.orrery(arguments.toArray(String[]::new));
    }

    private static Path doubtful(String name) {
        return INPUTS.resolve("doubtful/" + name + ".yaml");
    }

    private static JsonNode json(CommandLineRun.Outcome run) {
        return JsonMapper.shared().readTree(run.out());
    }

    @ParameterizedTest
    @CsvSource({
        "deadlock-and-delay, 1",
        "lock-without-quorum, 3",
        "overloaded-pool, 1",
        "dead-shard, 3",
        "rare-keys, 3",
        "dead-clients, 3",
        "fault-never-fires, 3",
        "check-not-exercised, 3",
        "closed-loop, 3",
        "one-per-second, 3",
        "zone-cut-off, 1",
        "lock-latency, 1",
        "recurring-in-warm-up, 0"
    })
    void runAndItsPlanGetTheVerdict(String name, int exitCode) {
        assertEquals(
                List.of(exitCode, exitCode),
                List.of(
                        orrery("run", doubtful(name), "--seed", "1").exitCode(),
                        orrery("run", out.resolve(name + "/0x1/plan.yaml")).exitCode()));
    }

    @ParameterizedTest
    @CsvSource({"overloaded-pool", "dead-shard", "rare-keys", "dead-clients"})
    void thresholdInTheMessageAllowsTheEnd(String name) throws IOException {
        String message = json(orrery("run", doubtful(name), "--seed", "1"))
                .get("checks")
                .valueStream()
                .filter(check -> check.get("name").asString().equals("works-at-the-end"))
                .findFirst()
                .orElseThrow()
                .get("message")
                .asString();
        Path allowed = Files.writeString(
                out.resolve("allowed.yaml"),
                Files.readString(doubtful(name)) + message.substring(message.indexOf("thresholds:")));
        assertEquals(0, orrery("run", allowed, "--seed", "1").exitCode());
    }

    @ParameterizedTest
    @CsvSource({"fault-never-fires", "check-not-exercised", "dead-shard"})
    void sweepIsInconclusiveIfEachOfItsRunsIs(String name) {
        assertEquals(3, orrery("sweep", doubtful(name), "--seeds", "3").exitCode());
    }

    @Test
    void keysThatTheWorkloadRetiresDuringAFaultAreNotDead() throws IOException {
        Path scenario = Files.writeString(
                out.resolve("retired.yaml"),
                "{name: retired, system: raft-kv, workload: long-fork, duration: 8s, faults: [{clog: {}, for: 2s, at: 4s}]}");
        assertEquals(0, orrery("run", scenario, "--seed", "1").exitCode());
    }

    @ParameterizedTest
    @CsvSource({"'', 3", "', for: 15s', 0"})
    void jobThatMissesItsLastPeriodsIsInconclusive(String end, int exitCode) throws IOException {
        Path scenario = Files.writeString(out.resolve("job.yaml"), """
                name: job
                system: central-lock
                duration: 60s
                workload: {name: scheduled-job, options: {period: 10s, length: 1s}}
                faults: [{kill: n1, at: 15s%s}]
                """.formatted(end));
        assertEquals(exitCode, orrery("run", scenario, "--seed", "1").exitCode());
    }

    @ParameterizedTest
    @CsvSource({"lease-safety, 3", "linearizable, 0"})
    void assessmentWithSeed0IsInconclusiveIfNoRunExercisesAListedCheck(String check, int exitCode) throws IOException {
        Path scenario = Files.writeString(
                out.resolve("assessed.yaml"),
                "{name: assessed, system: {name: raft-kv, nodes: 3}, workload: {name: register, rate: 10/s}, checks: ["
                        + check + "]}");
        assertEquals(exitCode, orrery("assess", scenario, "--seeds", "1").exitCode());
    }

    @Test
    void rareKeysThatRecoverPass() {
        assertEquals(
                0,
                orrery("run", doubtful("rare-keys"), "--seed", "1", "--set", "faults.0.for=11s")
                        .exitCode());
    }

    @Test
    void unrelatedRandomFaultsHideNoDeadShardInSeeds0To4() {
        JsonNode sweep = json(orrery(
                "sweep",
                doubtful("dead-shard"),
                "--seeds",
                "5",
                "--set",
                "heal=null",
                "--set",
                "nemesis={profile: clocks, for: 30s}"));
        assertEquals(5, sweep.get("inconclusive").asInt());
    }

    @Test
    void expectedFailureIsNotMissingIfItsFaultNeverFired() {
        assertEquals(
                3,
                orrery("sweep", doubtful("fault-never-fires"), "--seeds", "2", "--set", "expect=linearizable")
                        .exitCode());
    }

    @Test
    void comparisonIsInconclusiveIfAFaultFiresInNoSeed() {
        assertEquals(
                3,
                orrery("compare", doubtful("fault-never-fires"), "--set", "system.nodes=5", "--seeds", "2")
                        .exitCode());
    }

    @Test
    void sweepPassesIfAFaultFiresInSomeOfSeeds1To10() throws IOException {
        Path scenario = Files.writeString(out.resolve("rare.yaml"), """
                name: rare
                system: {name: raft-kv, nodes: 3}
                duration: 3s
                workload: register
                faults: [{pause: leader, when: {event: leader-elected, after: 2810ms}, for: 100ms}]
                """);
        List<Integer> runs = Stream.iterate(1, seed -> seed + 1)
                .limit(10)
                .map(seed -> orrery("run", scenario, "--seed", seed.toString()).exitCode())
                .distinct()
                .sorted()
                .toList();
        assertEquals(
                List.of(List.of(0, 3), 0),
                List.of(runs, orrery("sweep", scenario, "--seeds", "1..10").exitCode()));
    }

    @Test
    void boundMeetsALimitAboveItsWholeRange() {
        JsonNode limit = json(orrery(
                        "run", doubtful("one-per-second"), "--seed", "1", "--set", "thresholds.unavailable=\"< 10s\""))
                .get("thresholds")
                .get(0);
        assertEquals(List.of("pass", true), List.of(limit.get("verdict").asString(), limit.has("atMost")));
    }

    @Test
    void closedLoopWithoutAnOutageMeetsItsLimits() {
        assertEquals(
                0,
                orrery("run", doubtful("closed-loop"), "--seed", "1", "--set", "faults=null")
                        .exitCode());
    }

    static List<Path> plainScenarios() throws IOException {
        try (Stream<Path> files = Files.list(INPUTS.resolve("plain"))) {
            return files.sorted().toList();
        }
    }

    /** Ten clients are too few for a failover. */
    @Tag("seeds")
    @ParameterizedTest
    @MethodSource("plainScenarios")
    void correctSystemPasses100SeedsWithoutAWarning(Path scenario) {
        CommandLineRun.Outcome sweep = orrery("sweep", scenario, "--seeds", "100");
        assertEquals(
                List.of(0, scenario.endsWith("raft-clients.yaml") ? 1 : 0),
                List.of(sweep.exitCode(), json(sweep).get("warnings").size()));
    }
}
