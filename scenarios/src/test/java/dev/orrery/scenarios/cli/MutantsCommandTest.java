package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.campaign.MutantFamily;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class MutantsCommandTest {
    @TempDir
    private Path folder = Path.of("");

    private Outcome mutants(String... options) {
        return orrery(Stream.concat(Stream.of("mutants", "--out", folder.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    void tableShowsCheckRunsAndEvents() {
        Outcome outcome = mutants("--mutant", "P02,P03", "--seeds", "50");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        List<String> lines = outcome.out().lines().toList();
        assertTrue(lines.get(1).matches(".*P02 +promise-monotonic +campaign/paxos-synod .*"), outcome::out);
        assertTrue(lines.get(3).contains("P03   agreement "), outcome::out);
        assertTrue(lines.get(5).startsWith("PASSED  2 of 2 bugs found, "), outcome::out);
        assertFalse(outcome.err().contains("paxos P02 ..."), outcome::err);
    }

    @Test
    void failedRunIsSavedAsAScenario() {
        mutants("--mutant", "P02", "--seeds", "50");
        Path kept = folder.resolve("mutants/P02.yaml");
        assertTrue(Files.exists(kept));
        Outcome again = orrery("run", kept.toString(), "--out", folder.toString());
        assertTrue(again.out().contains("FAILED  promise-monotonic failed"), again::out);
    }

    @Test
    void findIsConfirmedAndHasACommand() {
        Outcome outcome = mutants("--mutant", "P02", "--seeds", "50");
        assertTrue(
                outcome.out()
                        .contains(" does not fail without the bug. Reproduce: orrery run "
                                + folder.resolve("mutants/P02.yaml")),
                outcome::out);
        assertFalse(outcome.out().contains("also failed"), outcome::out);
    }

    @Test
    void failureWithoutTheBugIsReportedAndNotCounted() throws IOException {
        Path scenario = Files.writeString(folder.resolve("strict.yaml"), """
                name: strict
                system: {name: raft-kv, nodes: 3}
                duration: 1s
                workload: {name: register, rate: 20/s}
                thresholds: {op-latency.p99: "< 1us"}
                """);
        Outcome outcome = mutants("--mutant", "R20", "--seeds", "2", "--hunt", scenario.toString());
        Path kept = folder.resolve("mutants/R20-without-bug.yaml");

        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(
                outcome.out()
                        .contains("Not counted: 2 runs also failed without the bug. Reproduce: orrery run " + kept),
                outcome::out);
        assertTrue(outcome.out().contains("FAILED  0 of 1 bug found"), outcome::out);
        assertFalse(Files.readString(kept).contains("R20"));
        assertEquals(
                1, orrery("run", kept.toString(), "--out", folder.toString()).exitCode());
    }

    @Test
    void jsonContainsTheShrunkSize() {
        Outcome outcome = mutants("--mutant", "P02", "--seeds", "50", "--shrink", "--json", "--quiet");
        JsonNode row = JsonMapper.shared().readTree(outcome.out()).get(0);
        assertEquals("P02", row.get("mutant").asString());
        assertTrue(row.get("found").asBoolean());
        assertEquals("promise-monotonic", row.get("check").asString());
        assertTrue(row.get("seed").asString().startsWith("0x"));
        assertTrue(row.get("runs").asLong() > 0);
        assertTrue(row.get("shrunk").asLong() <= row.get("events").asLong());
        assertEquals(0, row.get("failuresWithoutBug").asLong());
        assertEquals(
                "orrery run " + row.get("file").asString(), row.get("reproduce").asString());
        assertEquals("", outcome.err());
    }

    @Test
    void bugThatIsNotFoundFails() {
        Outcome outcome = mutants("--mutant", "R20", "--seeds", "1");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("FAILED  0 of 1 bug found"), outcome::out);
    }

    @Test
    @Tag("long")
    void correctAlgorithmsPass() {
        Outcome outcome = mutants("--correct", "--seeds", "8");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        int families = MutantFamily.values().length;
        String all = families + " of " + families + " without a failure, " + 8 * families + " runs";
        assertTrue(outcome.out().contains("PASSED  " + all), outcome::out);
    }

    @Test
    void unknownBugGetsASuggestion() {
        Outcome outcome = mutants("--mutant", "R2O");
        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("unknown bug 'R2O', did you mean 'R20'?"), outcome::err);
        assertEquals(2, mutants("--mutant", "P01", "--family", "raft").exitCode());
        assertEquals(2, mutants("--mutant", "P01", "--correct").exitCode());
    }

    @Test
    void bugThatTheScenarioCannotHaveIsAnError() {
        assertEquals(2, mutants("--hunt", "raft-steady", "--mutant", "L05").exitCode());
        assertEquals(2, mutants("--hunt", "raft-steady", "--family", "lock").exitCode());
    }
}
