package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.rerun.ViewerFiles;
import dev.orrery.sim.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The way from a stored result to the viewer, with seed 1. */
final class ViewerFilesTest {
    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"", ", thresholds: {latency.p99: '< 1us'}", ", hunt: true"})
    void addedTraceEqualsARecordedTrace(String keys) throws IOException {
        byte[] recorded =
                Files.readAllBytes(run("raft-kv" + keys, "run --seed 1 --trace").resolve(RunFolder.TRACE));
        Path run = run("raft-kv" + keys, "run --seed 1");
        assertFalse(Files.exists(run.resolve(RunFolder.TRACE)));
        assertEquals(Optional.empty(), ViewerFiles.complete(run, Progress.NONE));
        assertArrayEquals(recorded, Files.readAllBytes(run.resolve(RunFolder.TRACE)));
    }

    @ParameterizedTest
    @CsvSource({"raft-kv, multi-paxos-kv", "raft-kv, missing", "duration: 2s, duration: 1s"})
    void traceOfAnotherRunIsNotAdded(String before, String after) throws IOException {
        Path run = run("raft-kv", "run --seed 1");
        Path scenario = run.resolve(RunFolder.SCENARIO);
        Files.writeString(scenario, Files.readString(scenario).replace(before, after));
        assertTrue(ViewerFiles.complete(run, Progress.NONE).isPresent());
        assertFalse(Files.exists(run.resolve(RunFolder.TRACE)));
    }

    @Test
    void failedRunLinksTheStepsThatExplainShows() throws IOException {
        Path run = run("{name: raft-kv, nodes: 3, options: {reads: local}}, checks: [linearizable]", "run --seed 1");
        List<String> explained = found(
                "(?m)^ {2}[* ] {0,5}(\\d+) ",
                CommandLineRun.orrery("explain", run.toString(), "--no-shrink").out());
        assertFalse(explained.isEmpty());
        assertEquals(explained, found("href=\"#step=(\\d+)", Files.readString(run.resolve(RunFolder.REPORT))));
    }

    @Test
    void sweepLinksItsStoredRuns() throws IOException {
        Path sweep = run("raft-kv, thresholds: {latency.p99: '< 1us'}", "sweep --seeds 2")
                .resolveSibling("sweep/0x0..0x1");
        assertEquals(
                List.of(true, true),
                found("href=\"(\\.[^\"#]+)", Files.readString(sweep.resolve(RunFolder.REPORT))).stream()
                        .map(link -> Files.isRegularFile(sweep.resolve(link)))
                        .toList());
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private Path run(String system, String command) throws IOException {
        Path file = Files.writeString(
                directory.resolve("a.yaml"),
                "{name: a, duration: 2s, workload: {name: register, keys: 1}, system: " + system + "}");
        CommandLineRun.orrery(Stream.concat(
                        Stream.of(command.split(" ", -1)), Stream.of(file.toString(), "--out", directory.toString()))
                .toArray(String[]::new));
        return directory.resolve("a/0x1");
    }
}
