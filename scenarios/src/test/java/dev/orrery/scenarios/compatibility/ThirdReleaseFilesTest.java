package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.regression.Corpus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the files in {@code v1-4c7c561a}, from the third released version 0.2.0, work with this version. */
@Tag("slow")
final class ThirdReleaseFilesTest {
    private static final String FSYNC = "runs/fsync/0x1";

    private final ReleasedFiles files;

    ThirdReleaseFilesTest(@TempDir Path directory) throws IOException {
        files = ReleasedFiles.copy("v1-4c7c561a", directory);
    }

    @ParameterizedTest
    @CsvSource({
        "small, linearizable",
        "bug, leader-completeness",
        "hunted, linearizable",
        "replicas, replicas-durable",
        "fsync, closed-data-durable",
        "maelstrom-broadcast, broadcast"
    })
    @Tag("long")
    @Tag("promises")
    void reportIsCreatedForARun(String run, String shown) throws IOException {
        files.succeeds("report", "runs/" + run + "/0x1");
        files.assertCompleteReport("runs/" + run + "/0x1", shown);
    }

    @Test
    void indexListsEveryKindOfResult() throws IOException {
        files.succeeds("report", ".");
        String index = Files.readString(files.path("index.html"));
        for (String shown : List.of("small/compare", "runs/rings", "hunt=true", "fsynced-data-durable: 2 seeds")) {
            assertTrue(index.contains(shown), shown);
        }
        assertFalse(index.contains("fsynced-lasts"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"small", "bug", "replicas", "fsync"})
    void replayIsIdenticalDespiteRewordedMessages(String run) {
        assertShows("IDENTICAL", files.succeeds("replay", "runs/" + run + "/0x1"));
    }

    @Test
    void replayStillComparesWhichCheckWasViolated() throws IOException {
        replace(FSYNC + "/trace.jsonl", "\"prop\":\"fsynced-lasts\"", "\"prop\":\"closed-lasts\"");
        assertEquals(4, files.run("replay", FSYNC).exitCode());
    }

    /** A seed gives a different variation since 0.3.0. */
    @Test
    void replayOfAVariationReportsBothVersions() {
        assertShows("from version 0.2.0", files.run("replay", "runs/hunted/0x1"));
    }

    /** No request is in progress at the end of these runs, so a new run ends at the same time. */
    @ParameterizedTest
    @ValueSource(strings = {"bug", "fsync"})
    void runDoesNotDifferFromItsRerun(String run) {
        files.succeeds("run", run + ".yaml", "--seed", "1", "--trace", "--out", "again/");
        files.succeeds("diff", "runs/" + run + "/0x1", "again/" + run + "/0x1");
    }

    @Test
    void checkOfAStoredScenarioHasOneName() throws IOException {
        assertShows("fsynced-data-durable", files.succeeds("run", "fsync.yaml", "--seed", "1", "--out", "again/"));
        String result = Files.readString(files.path("again/fsync/0x1/result.json"));
        assertTrue(result.contains("{\"name\":\"fsynced-data-durable\",\"verdict\":\"fail\""), result);
        assertFalse(result.contains("fsynced-lasts"), result);
    }

    @Test
    void violationInATraceHasTheCurrentNameOfItsCheck() {
        Outcome diagram = files.succeeds("export", FSYNC, "--to", "perfetto");
        assertShows("VIOLATION fsynced-data-durable", diagram);
    }

    @Test
    void historyIsCheckedWithTheChecksOfItsRun() {
        assertShows("fsynced-data-durable is violated", files.run("check", FSYNC + "/history.edn"));
    }

    @Test
    void failureIsExplainedAndShrunk() {
        assertShows("leader-completeness", files.replacing("explain", "runs/bug/0x1", "--points", "2"));
        assertShows("\"check\":\"fsynced-data-durable\"", files.succeeds("shrink", FSYNC, "--json"));
        assertShows("still fails fsynced-data-durable", files.run("replay", FSYNC + "/shrunk.yaml"));
    }

    @Test
    void savedCasesStillFail() {
        Outcome replay = files.run("replay", "cases");
        assertShows("2 still fail, 0 fixed", replay);
        assertShows("still fails joint-consensus-completes, with the same digest", replay);
    }

    @Test
    void rewordedFailureIsNotSavedTwice() throws IOException {
        Corpus cases = new Corpus(files.path("cases"));
        List<Path> before = cases.files();
        Outcome sweep = files.run(
                "sweep",
                "bug.yaml",
                "--seeds",
                "2",
                "--set",
                "expect=pass",
                "--save-failures",
                "cases",
                "--out",
                "again/");
        assertEquals(1, sweep.exitCode(), sweep::toString);
        assertEquals(before, cases.files());
    }

    @Test
    void sweepIsMerged() {
        String part = "runs/fsync/expect=pass/sweep/0x0..0x1/part.json";
        assertShows("fsynced-data-durable", files.run("sweep", "merge", part, "--out", "merged"));
    }

    @Test
    void studyHasTheSameHeadingsInTheTerminalAndItsFiles() throws IOException {
        assertShows("bytes per vnode", files.succeeds("run", "rings.yaml", "--seed", "1", "--out", "again/"));
        for (String file : List.of("report.html", "extremes.csv", "study.json")) {
            assertTrue(Files.readString(files.path("again/rings/0x1/" + file)).contains("bytes per vnode"), file);
        }
    }

    private void replace(String file, String before, String after) throws IOException {
        String text = Files.readString(files.path(file));
        assertTrue(text.contains(before), before);
        Files.writeString(files.path(file), text.replace(before, after));
    }

    private static void assertShows(String expected, Outcome outcome) {
        assertTrue(outcome.out().contains(expected), outcome::toString);
    }
}
