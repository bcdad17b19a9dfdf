package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A test that did not take place gives no pass in any command, and a test that took place does. Sweeps start at seed 0. */
final class TookPlaceTest {
    private static final String RAFT = "system: {name: raft-kv, nodes: 3}\nworkload: {name: register, rate: 20/s}\n";
    private static final String POOL =
            "system: {name: load-balancer, nodes: 3}\nworkload: {name: requests, rate: 20/s}\n";

    @TempDir
    private Path directory = Path.of("");

    private JsonNode orrery(int exitCode, String scenario, String command, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("s.yaml"), "name: s\n" + scenario);
        List<String> words = new ArrayList<>(List.of(command, file.toString(), "--json"));
        words.addAll(List.of("--out", directory.resolve("runs").toString()));
        words.addAll(List.of(options));
        CommandLineRun.Outcome outcome = CommandLineRun.orrery(words.toArray(String[]::new));
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
        return JsonMapper.shared().readTree(outcome.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | {disk-stall: {target: n1}, at: 1s, for: 1s}
            3 | {disk-read-error: {target: n1}, at: 1s, for: 1s}
            3 | {kill: n1, at: 1s, for: 200ms}, {disk-stall: {target: n2}, at: 1s, for: 1s}
            0 | {clock-jump: {target: n1, by: 1h}, at: 1s}
            0 | {pause: n1, every: 500ms, for: 1ms}
            """)
    void everyWrittenFaultMustTouchSomething(int exitCode, String faults) throws IOException {
        String scenario = POOL + "duration: 3s\nfaults: [" + faults + "]";
        orrery(exitCode, scenario, "run", "--seed", "1");
        orrery(exitCode, scenario, "sweep", "--seeds", "3");
    }

    @Test
    void nemesisThatTouchesNothingIsInconclusive() throws IOException {
        JsonNode summary = orrery(3, POOL + "duration: 5s\nnemesis: disks", "sweep", "--seeds", "5");
        assertEquals("nemesis", summary.at("/faultWarnings/0/key").asString());
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"raft, all", "raft, disks", "raft, network", "pool, all", "pool, network"})
    void nemesisTakesPlaceInAllButOneOfSeeds0To39(String system, String profile) {
        String text = (system.equals("raft") ? RAFT : POOL) + "name: s\nduration: 10s\nnemesis: " + profile;
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("s", text).scenario());
        List<Long> untested = LongStream.range(0, 40)
                .filter(seed -> Runs.run(Subject.of(scenario, text), new Seed(seed), RunOptions.LEAN)
                        .isUntested())
                .boxed()
                .toList();
        assertTrue(untested.size() <= 1, "seeds " + untested);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | read: 1
            3 | write: 1
            0 | read: 1, write: 1
            """)
    void linearizabilityNeedsReadsAndWrites(int exitCode, String mix) throws IOException {
        String scenario = RAFT.replace("20/s", "20/s, mix: {" + mix + "}") + "duration: 2s\nchecks: [linearizable]";
        orrery(exitCode, scenario, "run", "--seed", "1");
    }

    /** Only seed 0 runs as written. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"1, 100ms, 0..3", "0, 2s, 0..3", "3, 2s, 1..3"})
    void huntJudgesThresholdsOnTheScenarioAsWritten(int exitCode, String limit, String seeds) throws IOException {
        String scenario = RAFT + """
                duration: 6s
                warm-up: 1s
                hunt: true
                faults: [{kill: leader, at: 2s, for: 1s}]
                thresholds: {unavailable: "< %s"}
                """.formatted(limit);
        orrery(exitCode, scenario, "sweep", "--seeds", seeds);
    }

    @Test
    void statisticsCoverOnlyTheSeedsInWhichTheFaultTookPlace() throws IOException {
        String scenario = POOL + """
                duration: 2s
                faults: [{errors: {target: all, percent: 2%}, at: 500ms, for: 1s}]
                thresholds: {answered: ">= 50%"}
                """;
        long hit = 0;
        for (int seed = 0; seed < 10; seed++) {
            Scenario read = Objects.requireNonNull(
                    ScenarioReader.read("s", "name: s\n" + scenario).scenario());
            hit += Runs.run(Subject.of(read, ""), new Seed(seed), RunOptions.LEAN)
                    .effectiveFaults()
                    .size();
        }
        assertTrue(0 < hit && hit < 10, "seeds with a failed request: " + hit);
        JsonNode summary = orrery(0, scenario, "sweep", "--seeds", "10");
        assertEquals(hit, summary.at("/thresholds/0/seeds").asLong(), summary::toString);
    }
}
