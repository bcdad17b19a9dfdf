package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.output.Fingerprint;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.RunDetails;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that the files in {@code v1-38689f0c}, from the seventh released version 0.6.0, work with this version. The runs {@code plugin} and
 * {@code own-metric} used classes from {@code examples/own-system}, the latter with an added gauge. They must open without those classes.
 */
@Tag("slow")
final class SeventhReleaseFilesTest extends StoredFilesContract {
    SeventhReleaseFilesTest(@TempDir Path directory) throws IOException {
        super("v1-38689f0c", directory);
    }

    /** These runs use what 0.6.0 added: a proxy's options, a history's lost quorum, {@code wait}, {@code nemesis.for} and {@code sentAt}. */
    @ParameterizedTest
    @ValueSource(strings = {"degraded", "no-quorum", "removal", "transactions"})
    void replayHasTheStoredDigest(String run) {
        Outcome replay = files.succeeds("replay", "runs/" + run + "/0x1");
        JsonNode stored = JsonMapper.shared().readTree(files.path("runs/" + run + "/0x1/result.json"));
        assertTrue(replay.out().contains(stored.get("digest").asString()), replay::toString);
    }

    @Test
    void resultKeepsItsPartialOutageAndLowerBounds() throws Exception {
        RunDetails details = details("degraded");

        assertEquals(List.of("latency.p99"), details.lowerBounds());
        assertEquals(List.of("key 0", "key 1", "key 10", "key 2", "key 5", "key 6"), details.unrecovered());
        assertEquals(
                List.of(List.of(1_050_000_000L, 5_000_000_000L)),
                details.partialOutages().stream()
                        .map(outage -> List.of(outage.from(), outage.to()))
                        .toList());
        assertEquals(List.of(1_727_880_000L), details("no-quorum").impact().openOutages());
    }

    @Test
    void resultKeepsAFaultDuringAnotherFault() throws Exception {
        ImpactPeriod pause = details("plugin").impact().periods().get(2);

        assertEquals(List.of("slow"), pause.during());
        assertEquals(4_300_000_000L, pause.countedUntil());
    }

    @Test
    void runAndSweepKeepTheChecksumOfTheUsersClasses() throws IOException {
        Map<String, String> checksums =
                Fingerprint.read(files.path("runs/plugin/0x1"), "", "").files();
        String part = "plugin/sweep/0x0..0x1/part.json";
        files.succeeds("sweep", "merge", "runs/" + part, "--out", "merged");

        assertEquals(1, checksums.size());
        assertEquals(
                JsonMapper.shared().valueToTree(checksums),
                JsonMapper.shared().readTree(files.path("merged/" + part)).at("/plan/files"));
    }

    @Test
    void mergedSweepKeepsTheLowerBoundsOfItsThresholds() {
        JsonNode merged = json(
                files.run("sweep", "merge", "runs/degraded/sweep/0x0..0x1/part.json", "--out", "merged", "--json"));

        for (String field : List.of("medianAtLeast", "worstAtLeast")) {
            assertEquals(
                    List.of(true, false),
                    merged.get("thresholds")
                            .valueStream()
                            .map(threshold -> threshold.get(field).booleanValue())
                            .toList());
        }
    }

    /** One case fails a check, and the other misses a threshold. */
    @Test
    void savedCasesStillFail() {
        JsonNode replays = json(files.run("replay", "cases", "--json")).get("replays");
        assertEquals(
                List.of("still-fails", "still-fails-with-other-events"),
                replays.valueStream()
                        .map(replay -> replay.get("outcome").asString())
                        .toList());
    }

    @Test
    void historyWithALostQuorumPasses() {
        files.succeeds("check", "runs/no-quorum/0x1/history.edn");
    }

    /** A link to a step comes from {@code key-steps.txt}. */
    @ParameterizedTest
    @CsvSource({"bug, #step=18\"", "degraded, hit-rate", "own-metric, pages.max", "plugin, least-latency"})
    @Tag("long")
    @Tag("promises")
    void reportShowsWhatTheReleaseAdded(String run, String shown) throws IOException {
        files.succeeds("report", "runs/" + run + "/0x1");
        files.assertCompleteReport("runs/" + run + "/0x1", shown);
    }

    @Test
    void logReportCanReplaceItsReleasedOutput() {
        files.succeeds("report", "latencies.txt", "--no-charts", "--out", "runs/log");
    }

    private RunDetails details(String run) throws Exception {
        return SavedRun.result(files.path("runs/" + run + "/0x1")).details();
    }

    private static JsonNode json(Outcome outcome) {
        return JsonMapper.shared().readTree(outcome.out());
    }
}
