package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.output.LatestRun;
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

final class ExhaustiveRunTest {
    private static final String SYNOD = """
        name: synod
        system: {name: paxos-synod, nodes: 3, options: {proposers: 1}}
        duration: 1s
        workload: {name: consensus, clients: 1, rate: 1/s}
        """;

    private static final String RAFT = """
        name: raft
        system: {name: raft-kv, nodes: 3, options: {pre-vote: false, mutant: R04}}
        duration: 1s
        workload: {name: register, clients: 1, rate: 1/s}
        checks: [election-safety]
        expect: election-safety
        """;

    @TempDir
    private Path folder = Path.of("");

    private Outcome run(String scenario, String... options) throws IOException {
        Path file = folder.resolve("s.yaml");
        Files.writeString(file, scenario);
        List<String> words = new ArrayList<>(List.of("run", file.toString(), "--seed", "1"));
        words.addAll(List.of("--out", folder.resolve("runs").toString(), "--scheduler", "exhaustive"));
        words.addAll(List.of(options));
        return orrery(words.toArray(String[]::new));
    }

    @Test
    void completeSearchPasses() throws IOException {
        Outcome outcome = run(SYNOD, "--timers", "0", "--crashes", "0");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("states      13, "), outcome::out);
        assertTrue(outcome.out().endsWith("PASSED  all states within the bounds were visited\n"), outcome::out);
    }

    @Test
    void symmetryCanBeSwitchedOff() throws IOException {
        Outcome outcome = run(SYNOD, "--timers", "0", "--crashes", "0", "--no-symmetry");
        assertTrue(outcome.out().contains("states      19, "), outcome::out);
    }

    @Test
    void verdictNamesTheDepthLimit() throws IOException {
        Outcome outcome = run(SYNOD, "--timers", "0", "--crashes", "0", "--depth", "3");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("all paths of up to 3 steps were searched; some are longer"), outcome::out);
    }

    @Test
    void tooManyStatesAreInconclusive() throws IOException {
        Outcome outcome = run(SYNOD, "--states", "5");
        assertEquals(3, outcome.exitCode());
        assertTrue(
                outcome.out().contains("INCONCLUSIVE  all paths of up to 1 step were searched; there are "),
                outcome::out);
    }

    @Test
    void counterexampleOfAForgottenVoteReplays() throws IOException {
        Outcome outcome = run(RAFT, "--clients", "0", "--bound", "term=1");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("election-safety  after 7 steps"), outcome::out);
        Outcome again = orrery("replay", folder.resolve("runs/raft/0x1").toString());
        assertEquals(0, again.exitCode(), again::toString);
        assertTrue(again.out().startsWith("IDENTICAL  all 7 steps of the counterexample"), again::out);
    }

    @Test
    void counterexampleIsReportedAndExplained() throws IOException {
        run(RAFT, "--clients", "0", "--bound", "term=1");
        Path latest = LatestRun.resolve(folder.resolve("runs/latest"));
        JsonNode result = new JsonMapper().readTree(Files.readAllBytes(latest.resolve("result.json")));
        assertEquals("exhaustive", result.path("scheduler").path("name").asString());
        assertTrue(result.path("expected").asBoolean());
        assertEquals("fail", result.path("verdict").asString());
        assertTrue(Files.readString(latest.resolve("report.html")).contains("election-safety"));
        assertEquals(0, orrery("report", latest.toString()).exitCode());
        Outcome explained = orrery("explain", latest.toString());
        assertEquals(0, explained.exitCode(), explained::toString);
        assertTrue(explained.out().contains("✗ election-safety  at 7ms"), explained::out);
        assertTrue(explained.out().contains("n2 is down: kill"), explained::out);
        assertTrue(explained.out().contains("a counterexample from an exhaustive search"), explained::out);
        assertTrue(orrery("explain", latest.toString(), "--json").out().contains("\"likelihood\":null"));
    }

    @Test
    void counterexampleOfABundledBugIsExplained() {
        String runs = folder.resolve("runs").toString();
        String[] search = {"run", "bugs/paxos-promise-forgotten", "--scheduler", "exhaustive", "--timers", "0"};
        List<String> words = new ArrayList<>(List.of(search));
        words.addAll(List.of("--seed", "1", "--out", runs));
        Outcome outcome = orrery(words.toArray(String[]::new));
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertEquals(
                0, orrery("explain", folder.resolve("runs/latest").toString()).exitCode());
    }

    @Test
    void counterexampleCannotBeShrunk() throws IOException {
        run(RAFT, "--clients", "0", "--bound", "term=1");
        Outcome shrunk = orrery("shrink", folder.resolve("runs/latest").toString());
        assertEquals(2, shrunk.exitCode());
        assertTrue(
                shrunk.err().contains("contains the counterexample of an exhaustive search, not a run"), shrunk::err);
    }

    @Test
    void searchOfACorrectRaftIsComplete() throws IOException {
        Outcome outcome = run(
                RAFT.replace(", mutant: R04", "")
                        .replace("nodes: 3", "nodes: 2")
                        .replace("expect: election-safety\n", ""),
                "--clients",
                "0",
                "--bound",
                "term=2");
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | description: default checks                                | 0 | pass         | ''
            0 | checks: [election-safety]                                  | 3 | inconclusive | election-safety
            2 | checks: [election-safety]                                  | 0 | pass         | ''
            2 | checks: [election-safety, linearizable]                    | 3 | inconclusive | linearizable
            0 | thresholds: {unavailable: < 1s}                            | 3 | inconclusive | unavailable
            0 | expect: election-safety                                    | 3 | inconclusive | election-safety
            0 | expect: linearizable                                       | 3 | inconclusive | linearizable
            0 | expect: no-exception                                       | 1 | fail         | ''
            2 | checks: [election-safety, linearizable]; expect: election-safety | 1 | fail | ''
            """)
    void searchPassesOnlyIfItTestedWhatTheScenarioAsksFor(
            String timers, String keys, int exitCode, String verdict, String notTested) throws IOException {
        String scenario = """
                name: raft
                system: {name: raft-kv, nodes: 2, options: {pre-vote: false}}
                duration: 5s
                workload: {name: register, clients: 1}
                """ + keys.replace("; ", "\n");
        Outcome outcome =
                run(scenario, "--timers", timers, "--crashes", "0", "--clients", "0", "--bound", "term=2", "--json");
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
        JsonNode json = new JsonMapper().readTree(outcome.out());
        assertEquals(verdict, json.path("verdict").asString());
        assertEquals(notTested, String.join(" ", json.path("notTested").propertyNames()));
    }

    @Test
    void jsonContainsTheCounterexample() throws IOException {
        Outcome outcome = run(RAFT, "--clients", "0", "--bound", "term=1", "--json");
        JsonNode json =
                new JsonMapper().readTree(outcome.out().substring(outcome.out().indexOf('{')));
        assertEquals("violated", json.path("ending").asString());
        assertEquals(7, json.path("counterexample").path("way").size());
    }

    @Test
    void searchOptionsNeedTheExhaustiveScheduler() throws IOException {
        Path file = folder.resolve("s.yaml");
        Files.writeString(file, SYNOD);
        Outcome outcome = orrery("run", file.toString(), "--crashes", "1", "--bound", "term=2");
        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("--crashes, --bound need --scheduler exhaustive"), outcome::err);
        assertEquals("", outcome.out());
    }
}
