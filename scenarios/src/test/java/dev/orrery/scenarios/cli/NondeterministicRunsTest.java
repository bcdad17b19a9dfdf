package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests with systems whose runs of seed 7 have the same digest, but differ in what the digest does not cover. */
final class NondeterministicRunsTest {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void replayFindsOtherResponsesWithoutATrace() throws IOException {
        Outcome replay = orrery("replay", run("random-response"));

        assertEquals(4, replay.exitCode(), replay::toString);
        assertTrue(replay.out().startsWith("DIFFERENT  in line 2 of history.edn\n"), replay::out);
    }

    @Test
    void replayFindsOtherResponsesInARunOfAnotherVersion() throws IOException {
        String run = run("random-response");
        replace(run, "result.json", "\"orrery\": \"", "\"orrery\": \"0.0.");

        assertEquals(4, orrery("replay", run).exitCode());
    }

    @Test
    void replayAcceptsTheOptionalFieldsOfAnotherVersion() throws IOException {
        String run = run("none");
        replace(run, "result.json", "\"orrery\": \"", "\"orrery\": \"0.0.");
        replace(run, "history.edn", ", :client \"c1\"", "");

        Outcome replay = orrery("replay", run);

        assertEquals(0, replay.exitCode(), replay::toString);
        assertTrue(replay.out().contains("  skipped     result.json: written by a different version\n"), replay::out);
    }

    @Test
    void replayFindsOtherMetrics() throws IOException {
        Outcome replay = orrery("replay", run("random-metric"));

        assertEquals(4, replay.exitCode(), replay::toString);
        assertTrue(replay.out().contains(" of result.json\n"), replay::out);
    }

    @Test
    void replaySaysWhatItCompared() throws IOException {
        Outcome replay = orrery("replay", run("none"));

        assertEquals(
                List.of(
                        "  compared    digest, history.edn, result.json",
                        "  skipped     message contents: the run has no trace, which `run --trace` records"),
                replay.out().lines().skip(1).toList());
    }

    @Test
    void failingRunWhoseRerunHasOtherResponsesIsNotDeterministic() throws IOException {
        Outcome run = orrery("run", scenario("random-response"), "--out", directory.toString());

        assertEquals(4, run.exitCode(), run::toString);
        assertTrue(run.out().contains(" differ in line 2 of history.edn\n"), run::out);
    }

    @Test
    void diffSaysThatItHasRerunARun() throws IOException {
        String run = run("none");

        Outcome diff = orrery("diff", run, run);

        assertTrue(
                diff.out().contains("a has no whole trace, so its events come from a rerun with this version\n"),
                diff::out);
        assertFalse(diff.out().contains("differs from the stored run"), diff::out);
    }

    @Test
    void diffSaysThatARerunDiffersFromTheStoredRun() throws IOException {
        String run = run("random-response");

        Outcome diff = orrery("diff", run, run, "--json");

        assertTrue(diff.out().contains("That rerun differs from the stored run"), diff::out);
    }

    @Test
    void diffFindsStoredRunsThatDifferAlthoughTheirRerunsAreTheSame() throws IOException {
        Path edited = Files.move(Path.of(run("none")), directory.resolve("edited"));
        replace(edited.toString(), "history.edn", ":type :fail", ":type :ok");

        assertEquals(1, orrery("diff", run("none"), edited.toString()).exitCode());
    }

    @Test
    void diffComparesThresholds() throws IOException {
        String run = run("none");
        Path limited = Files.writeString(
                directory.resolve("limited.yaml"),
                Files.readString(Path.of(run, "scenario.yaml")) + "thresholds: {failed: \"< 1%\"}\n");

        assertEquals(1, orrery("diff", run, limited.toString()).exitCode());
    }

    private static void replace(String run, String file, String old, String text) throws IOException {
        Path path = Path.of(run, file);
        String content = Files.readString(path);
        assertTrue(content.contains(old), content);
        Files.writeString(path, content.replace(old, text));
    }

    private String run(String trick) throws IOException {
        orrery("run", scenario(trick), "--trace", "--out", directory.toString());
        Path run = directory.resolve("trick/0x7");
        Files.delete(run.resolve("trace.jsonl"));
        return run.toString();
    }

    private String scenario(String trick) throws IOException {
        return Files.writeString(directory.resolve("s.yaml"), """
                name: trick
                seed: 7
                system: {name: trickster, nodes: 2, options: {trick: %s}}
                duration: 1s
                workload: {name: register, clients: 1, think: 10ms, mix: {read: 1}}
                """.formatted(trick))
                .toString();
    }
}
