package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.output.RunFolder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class RunCommandTest {
    private static final String NOTEBOOK = """
            name: notebook
            description: One server keeps a notebook.
            system: {name: notebook, nodes: 3}
            duration: 2s
            workload: {name: register, clients: 4, rate: 200/s, keys: {count: 8}, mix: {read: 60, write: 40}}
            """;

    /** A scenario in which a page is lost: the server answers before its disk has the page, and is killed. */
    private static final String FORGETFUL = NOTEBOOK.replace("nodes: 3", "nodes: 3, options: {durable: false}")
            + "faults:\n  - kill: {target: {nodes: [n1]}, restart-after: 50ms}\n    every: 500ms\n";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void passingRunPrintsChecksAndFolder() throws IOException {
        Outcome outcome = run(NOTEBOOK, "--seed", "42", "-v");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        List<String> lines = lines(outcome);
        assertEquals("notebook  notebook, 3 nodes, 4 clients, 2s, seed 0x2A", lines.get(0));
        assertTrue(outcome.words().contains("no-page-lost 8 pages"), outcome::out);
        assertTrue(lines.contains("PASSED  " + folder.resolve("runs/notebook/0x2A/report.html")), outcome::out);
        assertEquals("", outcome.err());
        assertEquals(
                List.of(
                        ".orrery-files",
                        "classes.txt",
                        "history.edn",
                        "plan.yaml",
                        "report.html",
                        "result.json",
                        "scenario.yaml"),
                names(folder.resolve("runs/notebook/0x2A")));
    }

    @Test
    void failingRunPrintsReproductionAndKeepsItsTrace() throws IOException {
        Outcome outcome = run(FORGETFUL, "--seed", "1");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(
                outcome.out().contains("  reproduce   orrery run " + folder.resolve("s.yaml") + " --seed 0x1\n"),
                outcome::out);
        assertTrue(names(folder.resolve("runs/notebook/0x1")).contains(RunFolder.TRACE));
        assertEquals(
                0,
                orrery("replay", folder.resolve("runs/notebook/0x1").toString()).exitCode());
    }

    @Test
    void missedThresholdIsReplayedWithoutATrace() throws IOException {
        Outcome outcome = run(NOTEBOOK + "thresholds: {op-latency.p99: \"< 1us\"}\n", "--seed", "1");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        Path run = folder.resolve("runs/notebook/0x1");
        assertFalse(names(run).contains(RunFolder.TRACE));
        assertEquals(0, orrery("replay", run.toString()).exitCode());
    }

    @Test
    void expectedFailureIsASuccess() throws IOException {
        String expecting =
                FORGETFUL + "checks: [no-page-lost]\nexpect: no-page-lost\nthresholds: {unavailable: '>= 0s'}\n";
        Outcome outcome = run(expecting, "--seed", "1", "--quiet");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(
                lines(outcome).contains("EXPECTED FAILURE  no-page-lost failed, as the scenario expects"),
                outcome::out);

        Outcome honest = run(expecting.replace("durable: false", "durable: true"), "--seed", "1");
        assertEquals(1, honest.exitCode(), honest::toString);
        assertTrue(lines(honest).contains("FAILED  no-page-lost was expected to fail, but passed"), honest::out);
    }

    @Test
    void executedPlanGivesTheSameRun() throws IOException {
        run(FORGETFUL, "--seed", "1");
        Path original = folder.resolve("runs/notebook/0x1");
        orrery(
                "run",
                original.resolve(RunFolder.PLAN).toString(),
                "--out",
                folder.resolve("runs").toString());
        JsonNode first = json(Files.readString(original.resolve(RunFolder.RESULT)));
        JsonNode second = json(Files.readString(folder.resolve("runs/notebook-plan/0x1/result.json")));
        assertEquals(first.get("digest"), second.get("digest"));
        assertEquals(first.get("planYaml"), second.get("planYaml"));
    }

    @Test
    void jsonIsTheDocumentOfTheFolder() throws IOException {
        Outcome outcome = run(NOTEBOOK, "--seed", "42", "--json");
        assertEquals(Files.readString(folder.resolve("runs/notebook/0x2A/result.json")), outcome.out());
        assertEquals("pass", json(outcome.out()).get("verdict").asString());
        assertEquals("", outcome.err());
    }

    @Test
    void quietRunPrintsTheVerdictOnly() throws IOException {
        assertEquals(List.of("PASSED  2 checks"), lines(run(NOTEBOOK, "--seed", "42", "-q")));
    }

    @Test
    void seedOfTheScenarioIsTheDefault() throws IOException {
        String seeded = NOTEBOOK + "seed: 7\n";
        assertTrue(lines(run(seeded)).get(0).endsWith("seed 0x7"));
        assertTrue(lines(run(seeded, "--seed", "0xFFFF_FFFF_FFFF_FFFF")).get(0).endsWith("seed 0xFFFFFFFFFFFFFFFF"));
    }

    @Test
    void randomSeedIsPrintedFirst() throws IOException {
        String first = lines(run(NOTEBOOK)).get(0);
        String second = lines(run(NOTEBOOK)).get(0);
        assertTrue(first.matches("notebook  .*, seed 0x[0-9A-F]+"), first);
        assertFalse(first.equals(second), first);
    }

    @Test
    void seedOfMoreThan64BitsIsRejected() throws IOException {
        Outcome outcome = run(NOTEBOOK, "--seed", "18446744073709551616");
        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("seed '18446744073709551616' needs more than 64 bits"), outcome::err);
    }

    @Test
    void invalidScenarioIsNotRun() throws IOException {
        Outcome outcome = run(NOTEBOOK + "protocl: raft\n");
        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("unknown key 'protocl'"), outcome::err);
        assertEquals("", outcome.out());
        assertFalse(Files.exists(folder.resolve("runs")));
    }

    @Test
    void missingScenarioIsAUsageError() {
        Outcome outcome = orrery("run", "no-such-scenario");
        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("no-such-scenario"), outcome::err);
    }

    @Test
    void scenarioIsReadFromStandardInput() throws IOException {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(FORGETFUL.getBytes(StandardCharsets.UTF_8)));
        try {
            Outcome outcome = orrery(
                    "run", "-", "--seed", "1", "--out", folder.resolve("runs").toString());
            String saved = folder.resolve("runs/notebook/0x1/scenario.yaml").toString();
            assertTrue(outcome.out().contains("  reproduce   orrery run " + saved + " --seed 0x1\n"), outcome::out);
        } finally {
            System.setIn(before);
        }
    }

    @Test
    void runWithoutCompletedOperationsIsInconclusive() throws IOException {
        Outcome outcome = run(NOTEBOOK.replace("rate: 200/s", "think: 10s"));
        assertEquals(3, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("INCONCLUSIVE"), outcome::out);
    }

    @Test
    void triggerThatNeverFiresIsReported() throws IOException {
        String waiting = NOTEBOOK + "faults:\n  - kill: {target: {nodes: [n1]}, restart-after: 50ms}\n"
                + "    when: {event: opened, pages: \"> 1000\"}\n";
        Outcome outcome = run(waiting, "--seed", "1");
        assertEquals(3, outcome.exitCode(), outcome::toString);
        assertTrue(
                outcome.out()
                        .contains("kill (faults.0) did not take place: no node reported event opened, pages > 1000"),
                outcome::out);
        JsonNode result = json(Files.readString(folder.resolve("runs/notebook/0x1/result.json")));
        assertEquals(1, result.get("neverFired").size());
        assertEquals("faults.0", result.get("faultWarnings").get(0).get("key").asString());
        assertFalse(outcome.out().contains("not fired"), outcome::out);
        assertTrue(Files.readString(folder.resolve("runs/notebook/0x1/report.html"))
                .contains("kill (faults.0) did not take place"));
    }

    @Test
    void deliveryOfAMissingMessageIsReported() throws IOException {
        String mistyped = NOTEBOOK + "network: {deliveries: [{from: c1, to: n1, kind: Asc, number: 1, lost: true}]}\n";
        Outcome outcome = run(mistyped, "--seed", "1");
        assertTrue(
                outcome.words()
                        .contains(
                                "? faults-fire delivery (network.deliveries.0) did not take place: no message Asc 1 of c1 to n1 was sent, did you mean Ask?"),
                outcome::out);
    }

    @Test
    void paranoidRunKeepsTheTrace() throws IOException {
        Outcome outcome = run(NOTEBOOK, "--seed", "42", "--paranoid");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(Files.exists(folder.resolve("runs/notebook/0x2A/trace.jsonl")));
    }

    @Test
    void unwritableFolderIsAUsageError() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "mine");
        Path scenario = Files.writeString(folder.resolve("s.yaml"), NOTEBOOK);
        Outcome outcome = orrery("run", scenario.toString(), "--out", file.toString());
        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().startsWith("error: cannot create the directory " + file), outcome::err);
        assertTrue(outcome.err().endsWith(": a file with that name exists\n"), outcome::err);
    }

    @Test
    void usageErrorKeepsTheEarlierRun() throws IOException {
        run(NOTEBOOK, "--seed", "1");
        List<String> before = names(folder.resolve("runs/notebook/0x1"));
        for (String wrong : List.of("--depth=3", "--crashes=2", "--scheduler=exhaustive", "--system=notebook,x")) {
            Outcome outcome = run(NOTEBOOK + "checks: [linearizable]\n", "--seed", "1", wrong);
            assertEquals(2, outcome.exitCode(), outcome::toString);
            assertEquals("", outcome.out());
            assertEquals(before, names(folder.resolve("runs/notebook/0x1")), wrong);
        }
    }

    private Outcome run(String text, String... options) throws IOException {
        Path scenario = Files.writeString(folder.resolve("s.yaml"), text);
        List<String> words = Stream.concat(
                        Stream.of(
                                "run",
                                scenario.toString(),
                                "--out",
                                folder.resolve("runs").toString()),
                        Stream.of(options))
                .toList();
        return orrery(words.toArray(String[]::new));
    }

    private static List<String> lines(Outcome outcome) {
        return outcome.out().lines().toList();
    }

    private static JsonNode json(String text) {
        return new JsonMapper().readTree(text);
    }

    private static List<String> names(Path path) throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void runOfAScenarioInUtf16CanBeRepeated() throws IOException {
        Path file = folder.resolve("short.yaml");
        String text = "name: short\nsystem: {name: raft-kv, nodes: 3}\nworkload: {name: register}\nduration: 1s\n";
        Files.write(file, ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE));
        orrery("run", file.toString(), "--seed", "1", "--out", folder.toString(), "-q");
        assertEquals(0, orrery("replay", folder.resolve("short/0x1").toString()).exitCode());
    }
}
