package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Every output shows a check that was not exercised with its reason, and never as passed. */
final class NotExercisedTest {
    private static final String SCENARIO = """
        name: writes
        system: {name: raft-kv, nodes: 3}
        seed: 1
        duration: 1s
        workload: {name: register, mix: {write: 1}}
        checks: [election-safety, linearizable, lease-safety]
        thresholds: {several-holders: "< 1s"}
        """;

    private static final String DEFAULT_CHECKS = "--set=checks=null";
    private static final String NO_THRESHOLDS = "--set=thresholds=null";

    @TempDir
    private Path folder = Path.of("");

    private Outcome execute(String command, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), SCENARIO);
        List<String> words = new ArrayList<>(List.of(command, file.toString(), "--out", folder.toString()));
        words.addAll(List.of(options));
        return orrery(words.toArray(String[]::new));
    }

    private static void assertShows(Outcome outcome, int exitCode, String... texts) {
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
        assertContains(outcome.out().replaceAll("\\s+", " "), texts);
    }

    private static void assertContains(String whole, String... texts) {
        for (String text : texts) {
            assertTrue(whole.contains(text), () -> text + " is missing in " + whole);
        }
    }

    @Test
    void defaultChecksMayStayUnexercised() throws IOException {
        assertShows(
                execute("run", "-v", DEFAULT_CHECKS, NO_THRESHOLDS),
                0,
                "- lease-safety not exercised",
                "- linearizable not exercised: no read completed");
    }

    @Test
    void listedChecksAndThresholdsMustBeExercised() throws IOException {
        assertShows(
                execute("run"),
                3,
                "? linearizable not exercised: no read completed",
                "? several-holders limit < 1s, but no client held a lock");
    }

    @Test
    void jsonHasTheVerdictAndTheReason() throws IOException {
        JsonNode result = JsonMapper.shared().readTree(execute("run", "--json").out());
        assertEquals("inconclusive", result.at("/checks/1/verdict").asString());
        assertEquals("no read completed", result.at("/checks/1/notExercised").asString());
        assertFalse(result.at("/checks/0").has("notExercised"));
    }

    @Test
    void htmlReportGivesTheReasons() throws IOException {
        execute("run");
        assertContains(
                Files.readString(folder.resolve("writes/0x1/report.html")),
                "no read completed",
                "no client held a lock");
    }

    @Test
    void checkOfTheRecordedHistoryGivesTheSameReason() throws IOException {
        execute("run");
        assertShows(
                orrery("check", folder.resolve("writes/0x1/history.edn").toString()),
                3,
                "- linearizable not exercised: no read completed");
    }

    @ParameterizedTest
    @CsvSource({
        "counter, add",
        "set, add",
        "queue, enqueue",
        "stack, push",
        "deque, push-back",
        "priority-queue, insert",
        "append, append",
        "text, append"
    })
    void changesWithoutAReadExerciseNoModel(String model, String f) throws IOException {
        String event = "{:process 0 :type :%s :f :" + f + " :value 1}\n";
        Path file = Files.writeString(folder.resolve("h.edn"), event.formatted("invoke") + event.formatted("ok"));
        assertShows(
                orrery("check", file.toString(), "--model", model, "--level", "linearizable"),
                3,
                "not exercised: no read completed");
    }

    @Test
    void sweepAndItsJUnitReportListWhatNoSeedExercised() throws IOException {
        Path xml = folder.resolve("junit.xml");
        assertShows(
                execute("sweep", "--seeds", "2", "--junit", xml.toString()),
                3,
                "linearizable was not exercised in any seed: no read completed",
                "several-holders was not exercised in any seed: no client held a lock");
        assertContains(Files.readString(xml), "linearizable was not exercised in any seed: no read completed");
    }

    @Test
    void expectedFailureThatWasNotExercisedIsNotCalledPassed() throws IOException {
        String verdict = "FAILED lease-safety was expected to fail, but was not exercised";
        assertShows(execute("run", "--set", "expect=lease-safety", DEFAULT_CHECKS, NO_THRESHOLDS), 1, verdict);
        assertShows(
                execute("sweep", "--seeds", "2", "--set", "expect=lease-safety", DEFAULT_CHECKS, NO_THRESHOLDS),
                1,
                verdict + " in any run");
    }

    @Test
    void exhaustiveSearchTicksOnlyWhatSomeStateExercised() throws IOException {
        assertShows(
                execute(
                        "run",
                        "--scheduler",
                        "exhaustive",
                        "--depth",
                        "7",
                        "--crashes",
                        "0",
                        "--set",
                        "system.options.pre-vote=false"),
                3,
                "election-safety in each state by itself",
                "- lease-safety not exercised: no single state tests it");
    }
}
