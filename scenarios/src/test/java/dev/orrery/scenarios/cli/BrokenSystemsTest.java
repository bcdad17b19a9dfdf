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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests of the messages for users whose own system breaks a run: they name the node and the event, and how to reproduce
 * it.
 */
final class BrokenSystemsTest {
    private static final String SEED = "0x7";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void exceptionOfTheSystemFailsTheRun() throws IOException {
        Outcome outcome = run("throw");
        assertBroken(outcome, "n1 threw an exception while handling message Question[]:");
        assertTrue(
                outcome.words()
                        .contains(" java.lang.IllegalStateException: a trick, at "
                                + "dev.orrery.scenarios.trickster.Trickster.receive(Trickster.java:"),
                outcome::out);
    }

    @Test
    void verboseOutputContainsTheStackTrace() throws IOException {
        assertEquals("", run("throw").err());
        assertTrue(run("throw", "-v").err().contains("Caused by: java.lang.IllegalStateException: a trick"));
    }

    @Test
    void folderOfARunWithAnExceptionIsComplete() throws IOException {
        run("throw");
        Path run = folder.resolve("runs/trick/" + SEED);
        assertTrue(Files.readString(run.resolve("result.json")).contains("\"no-exception\""));
        assertTrue(Files.exists(run.resolve("report.html")));
        assertEquals(0, orrery("replay", run.toString()).exitCode());
    }

    @Test
    void traceEndsWithTheException() throws IOException {
        run("throw");
        List<String> lines = Files.readAllLines(folder.resolve("runs/trick/" + SEED + "/trace.jsonl"));
        assertTrue(lines.stream().anyMatch(line -> line.contains("no-exception") && line.contains("a trick")));
    }

    @Test
    void scenarioCanExpectTheException() throws IOException {
        assertEquals(0, run("throw", "expect: no-exception", "-q").exitCode());
    }

    @Test
    void assertionErrorAndStackOverflowFailTheRun() throws IOException {
        assertBroken(run("assert"), "java.lang.AssertionError: a trick, at ");
        assertBroken(run("recurse"), "java.lang.StackOverflowError");
    }

    @Test
    void linkageErrorOfAHandlerFailsTheRun() throws IOException {
        assertBroken(run("link"), "java.lang.NoSuchMethodError");
    }

    @Test
    void linkageErrorAtStartupFailsTheRun() throws IOException {
        assertBroken(run("link-at-start"), "java.lang.NoSuchFieldError");
    }

    @Test
    void eachRunReportsTheExceptionOfAStaticInitializer() throws IOException {
        String original = "java.lang.IllegalStateException: no settings, at ";

        assertBroken(run("initialize"), original);
        assertBroken(run("initialize"), original);
    }

    @Test
    void missingLibraryOfAHandlerIsAnErrorWithoutAVerdict() throws IOException {
        Outcome outcome = run("lack");

        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().contains("com.example.Codec"), outcome::err);
    }

    @Test
    void linkageErrorOfACheckIsInconclusive() throws IOException {
        Outcome outcome = run("none", "checks: [tricky-link]", "-v");

        assertEquals(3, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.words().contains("java.lang.NoSuchMethodError"), outcome::out);
    }

    @Test
    @Tag("long")
    void systemThatNeverAdvancesTimeIsStopped() throws IOException {
        // A million messages to itself take no virtual time.
        Outcome outcome = run("spin");
        assertBroken(outcome, "n1 handled more than 1000000 events without virtual time advancing");
        assertTrue(outcome.out().contains(" n1: message Question[]\n"), outcome::out);
    }

    @Test
    void accessFromAnotherThreadIsRejected() throws IOException {
        assertBroken(run("thread"), "thread 'outside' accessed a simulation that belongs to thread");
    }

    @Test
    void systemWithStaticStateIsNotDeterministic() throws IOException {
        Outcome outcome = run("remember", "--paranoid");
        assertEquals(4, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("\nNOT DETERMINISTIC  event "), outcome::out);
        assertTrue(outcome.out().endsWith(" --seed " + SEED + " --paranoid\n"), outcome::out);
    }

    @Test
    void nondeterminismIsReportedOnStandardErrorWithJson() throws IOException {
        Outcome outcome = run("remember", "checks: [linearizable]", "--paranoid", "--json");
        assertEquals("", outcome.out());
        assertTrue(outcome.err().contains("NOT DETERMINISTIC  event "), outcome::err);
    }

    @Test
    void checkOfTheHistoryThatThrowsIsInconclusive() throws IOException {
        Outcome outcome = run("none", "checks: [tricky-history]", "-v");
        assertEquals(3, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.words().contains("the check threw java.lang.IllegalStateException: a trick, at "));
    }

    @Test
    void checkOfTheServersThatThrowsIsAViolation() throws IOException {
        Outcome outcome = run("none", "checks: [tricky-invariant]", "-v");

        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.words().contains("the check threw java.lang.IllegalStateException: a trick, at "));
        assertTrue(outcome.words().contains("the servers are in an impossible state, or the check has a bug"));
    }

    @Test
    void runWithACheckThatThrowsCanBeShrunkAndExplained() throws IOException {
        run("none", "checks: [tricky-invariant]", "-q");
        String scenario = folder.resolve("s.yaml").toString();

        Outcome shrunk = orrery("shrink", scenario, "--seed", SEED, "--out", folder.toString());
        assertEquals(0, shrunk.exitCode(), shrunk::toString);
        Outcome explained = orrery("explain", scenario, "--seed", SEED, "--points", "2", "--tries", "1");
        assertEquals(0, explained.exitCode(), explained::toString);
    }

    private static void assertBroken(Outcome outcome, String why) {
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("FAILED  no-exception failed\n"), outcome::out);
        assertTrue(outcome.words().contains(why), outcome::out);
        assertTrue(outcome.out().contains("  reproduce   orrery run "), outcome::out);
        assertTrue(outcome.out().contains(" --seed " + SEED + "\n"), outcome::out);
    }

    private Outcome run(String trick) throws IOException {
        return run(trick, "checks: [linearizable]", "--color=never");
    }

    private Outcome run(String trick, String option) throws IOException {
        return run(trick, "checks: [linearizable]", option);
    }

    private Outcome run(String trick, String line, String... options) throws IOException {
        Path scenario = Files.writeString(folder.resolve("s.yaml"), """
                name: trick
                system: {name: trickster, nodes: 2, options: {trick: %s}}
                duration: 1s
                network: {latency: 0s}
                workload: {name: register, clients: 1, think: 10ms, mix: {read: 1}}
                %s
                """.formatted(trick, line));
        String out = folder.resolve("runs").toString();
        List<String> words = new ArrayList<>(List.of("run", scenario.toString(), "--seed", SEED, "--out", out));
        words.addAll(List.of(options));
        return orrery(words.toArray(String[]::new));
    }
}
