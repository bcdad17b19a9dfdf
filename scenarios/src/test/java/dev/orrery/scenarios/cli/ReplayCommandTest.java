package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplayCommandTest {

    @TempDir
    private Path folder = Path.of("");

    private Path run = Path.of("");
    private Path trace = Path.of("");

    @BeforeEach
    void runOnce() throws IOException {
        Path scenario = Files.writeString(folder.resolve("s.yaml"), """
                name: notebook
                system: {name: notebook, nodes: 3}
                seed: 7
                duration: 1s
                workload: {name: register, clients: 2, rate: 100/s, keys: {count: 8}, mix: {read: 60, write: 40}}
                """);
        String out = folder.resolve("runs").toString();
        assertEquals(
                0, orrery("run", scenario.toString(), "--out", out, "--trace").exitCode());
        run = folder.resolve("runs/notebook/0x7");
        trace = run.resolve("trace.jsonl");
    }

    @Test
    void identicalRunIsReported() {
        for (Path what : List.of(run, trace)) {
            Outcome outcome = orrery("replay", what.toString());
            assertEquals(0, outcome.exitCode(), outcome::toString);
            assertTrue(
                    outcome.out()
                            .matches(
                                    "IDENTICAL  [0-9,]+ events until 1s, digest 0x[0-9A-F]{16}\n  compared    digest, trace.jsonl.*\n"),
                    outcome::out);
        }
    }

    @Test
    void resultIsWrittenForOtherPrograms() throws IOException {
        Path junit = folder.resolve("report.xml");
        Outcome same = orrery("replay", run.toString(), "--json", "--junit", junit.toString());
        assertEquals(0, same.exitCode(), same::toString);
        assertTrue(
                same.out().startsWith("{\"format\":\"orrery-replay\",\"v\":1,\"verdict\":\"pass\",\"replays\":[{"),
                same::out);
        assertTrue(same.out().contains("\"outcome\":\"identical\""), same::out);
        assertTrue(Files.readString(junit).contains("tests=\"1\" failures=\"0\" errors=\"0\""));
        Path cases = Files.createDirectory(folder.resolve("cases"));
        Files.writeString(cases.resolve("damaged.yaml"), "name: <damaged>\n");
        Outcome damaged = orrery("replay", cases.toString(), "--json", "--junit", junit.toString());
        assertEquals(3, damaged.exitCode(), damaged::toString);
        assertTrue(
                damaged.out().contains("\"verdict\":\"inconclusive\",\"outcome\":\"no-longer-applies\""), damaged::out);
        assertTrue(Files.readString(junit).contains("name=\"damaged.yaml\">\n    <error message="));
    }

    @Test
    void digestsAreComparedWithoutATrace() throws IOException {
        Files.delete(trace);
        assertEquals(0, orrery("replay", run.toString()).exitCode());
        Path result = run.resolve("result.json");
        Files.writeString(
                result, Files.readString(result).replaceFirst("\"digest\": \"0x....", "\"digest\": \"0x0000"));
        Outcome outcome = orrery("replay", run.toString());
        assertEquals(4, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("  recorded  digest 0x0000"), outcome::out);
    }

    @Test
    void editedTraceShowsBothLines() throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(trace));
        lines.set(100, lines.get(100).replaceFirst("\"t\":", "\"t\":1"));
        Files.write(trace, lines);
        Outcome outcome = orrery("replay", run.toString());
        assertEquals(4, outcome.exitCode(), outcome::toString);
        List<String> printed = outcome.out().lines().toList();
        assertEquals("DIFFERENT  since event 100", printed.get(0));
        assertEquals("  recorded  " + lines.get(100), printed.get(1));
        assertTrue(printed.get(2).startsWith("  replayed  {\"i\":100,"), outcome::out);
        assertEquals("  note        the trace was changed after the run: its hash does not match", printed.get(4));
    }

    @Test
    void differentTraceNamesItsVersion() throws IOException {
        Files.writeString(
                trace,
                Files.readString(trace)
                        .replaceFirst("\"orrery\":\"[^\"]*\"", "\"orrery\":\"0.0.9\"")
                        .replaceFirst("\"i\":100,\"t\":", "\"i\":100,\"t\":1"));
        Outcome outcome = orrery("replay", trace.toString());
        assertEquals(4, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("from version 0.0.9 to "), outcome::out);
    }

    @Test
    void truncatedTraceIsInconclusive() throws IOException {
        List<String> lines = Files.readAllLines(trace);
        Files.writeString(trace, String.join("\n", lines.subList(0, 101)) + "\n{\"i\":101,\"t\":");
        Outcome outcome = orrery("replay", run.toString());
        assertEquals(3, outcome.exitCode(), outcome::toString);
        assertEquals("TRUNCATED  the trace is incomplete; its 100 events are identical\n", outcome.out());
    }

    @Test
    void folderWithoutARunIsAUsageError() throws IOException {
        Path nothing = folder.resolve("nothing");
        assertUsageError("error: " + nothing + " does not exist\n", nothing);
        Path empty = Files.createDirectory(folder.resolve("empty"));
        assertUsageError(
                "error: " + empty + " is not a complete run: it has neither a trace nor a result with its scenario\n",
                empty);
        Path text = Files.writeString(folder.resolve("text"), "hello\n");
        assertUsageError("error: " + text + " is not a trace: its first line is not a JSON object\n", text);
        Files.writeString(trace, Files.readString(trace).replaceFirst("\"v\":1", "\"v\":2"));
        assertUsageError(
                "error: " + trace + " has format version 2, but this version of orrery reads version 1\n", run);
    }

    private static void assertUsageError(String message, Path what) {
        Outcome outcome = orrery("replay", what.toString());
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertEquals(message + "try: orrery replay --help\n", outcome.err());
    }
}
