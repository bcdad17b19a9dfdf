package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests of the program in its own process, with interrupts, a full disk and closed pipes. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "signals, limits and devices are those of POSIX systems")
@Tag("slow")
final class RunProcessTest {
    private static final int BLOCKS = 64;

    @TempDir
    private Path folder = Path.of("");

    private Path scenario = Path.of("");

    @BeforeEach
    void writeScenario() throws IOException {
        scenario = Files.writeString(folder.resolve("s.yaml"), """
                name: notebook
                system: {name: notebook, nodes: 3}
                seed: 7
                duration: 700h
                workload: {name: register, clients: 1, rate: 10/s, keys: {count: 8}, mix: {read: 99, write: 1}}
                """);
    }

    @Test
    void interruptedRunWritesItsResult() throws Exception {
        Assumptions.assumeTrue(Program.canBeInterrupted(), "this build runs in the background");
        Program.Started started = program("exec \"$@\"", "run", scenario.toString(), "--out", out())
                .start();
        // The heading is printed before the run begins.
        while (Files.size(started.out()) == 0 && started.process().isAlive()) {
            Thread.onSpinWait();
        }
        started.interrupt();
        Program.Outcome outcome = started.end();
        assertEquals(130, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("INTERRUPTED  at "), outcome::out);
        assertEquals("", outcome.err());
        JsonNode result = new JsonMapper().readTree(Files.readString(folder.resolve("runs/notebook/0x7/result.json")));
        assertTrue(result.get("interrupted").asBoolean());
        assertEquals("inconclusive", result.get("verdict").asString());
        assertTrue(result.get("events").asLong() > 0, result::toString);
        assertEquals(
                0,
                CommandLineRun.orrery("replay", folder.resolve("runs/latest").toString())
                        .exitCode());
    }

    @Test
    void interruptedSuiteKeepsItsFailure() throws Exception {
        Assumptions.assumeTrue(Program.canBeInterrupted(), "this build runs in the background");
        Path failing = Files.writeString(
                folder.resolve("failing.yaml"),
                Files.readString(scenario).replace("700h", "10s").replaceFirst("notebook", "failing")
                        + "thresholds: {p50: < 1ns}\n");
        Path junit = folder.resolve("junit.xml");
        Program.Started started = program(
                        "exec \"$@\"",
                        "run",
                        failing.toString(),
                        scenario.toString(),
                        "--out",
                        out(),
                        "--junit",
                        junit.toString())
                .start();
        // The first line has the verdict of the first scenario.
        while (Files.size(started.out()) == 0 && started.process().isAlive()) {
            Thread.onSpinWait();
        }
        started.interrupt();
        Program.Outcome outcome = started.end();

        assertEquals(130, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().lines().anyMatch(line -> line.startsWith("FAILED ")), outcome::out);
        assertTrue(Files.readString(junit).contains("failures=\"1\""));
    }

    @Test
    void fullDiskIsReported() throws Exception {
        // The limit on the size of files makes a write fail halfway, like a full disk.
        shorten();
        Program.Outcome outcome = program(
                        "ulimit -f " + BLOCKS + " && exec \"$@\"",
                        "run",
                        scenario.toString(),
                        "--out",
                        out(),
                        "--trace")
                .run();
        Path trace = folder.resolve("runs/notebook/0x7/trace.jsonl");
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().startsWith("error: cannot write " + trace + ": "), outcome::err);
        assertEquals(1, outcome.err().lines().count(), outcome::err);
        assertFalse(Files.exists(trace));
        assertFalse(Files.exists(folder.resolve("runs/notebook/0x7/result.json")));
    }

    @Test
    void lostOutputIsAFailure() throws Exception {
        Assumptions.assumeTrue(Files.exists(Path.of("/dev/full")), "this system has no /dev/full");
        shorten();
        Program.Outcome outcome = program(
                        "exec \"$@\" > /dev/full", "run", scenario.toString(), "--out", out(), "--json")
                .run();
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertEquals("error: cannot write to standard output: No space left on device\n", outcome.err());
    }

    @Test
    void readerMayCloseThePipe() throws Exception {
        String script = "{ \"$@\"; echo \"exit code $?\" >&2; } | head -c 10";
        assertEquals(
                new Program.Outcome(0, "{\n  \"$sche", "exit code 0\n"),
                program(script, "schema").run());
    }

    private void shorten() throws IOException {
        Files.writeString(scenario, Files.readString(scenario).replace("700h", "100s"));
    }

    private String out() {
        return folder.resolve("runs").toString();
    }

    /** Returns the program with a shell script around it, which gets the program's command line as its arguments. */
    private static Program program(String script, String... arguments) {
        return OrreryProcess.inShell(ProjectFiles.target(), script, arguments);
    }
}
