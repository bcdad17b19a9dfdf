package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files in {@code v1-371baabf}, from the second released version 0.1.0+g371baab, work with this version. */
@Tag("slow")
final class SecondReleaseFilesTest {
    private final ReleasedFiles files;

    SecondReleaseFilesTest(@TempDir Path folder) throws IOException {
        files = ReleasedFiles.copy("v1-371baabf", folder);
    }

    @ParameterizedTest
    @CsvSource({
        "transfers/0x1, atomic-commitment",
        "files/0x1, no-lost-file",
        "broken-commits-shrunk/0x0, n2 committed n1#282246"
    })
    @Tag("long")
    @Tag("promises")
    void reportIsCreatedForARun(String run, String shown) throws IOException {
        files.succeeds("report", "runs/" + run);
        files.assertCompleteReport("runs/" + run, shown);
    }

    @Test
    void indexNamesComparisonsAndStudies() throws IOException {
        files.succeeds("report", ".");
        String index = Files.readString(files.path("index.html"));
        assertTrue(index.contains("comparisons/small") && index.contains("studies/capacity"), index);
    }

    /** The file system has other messages since then, so only what differs is told. */
    @Test
    void replayedTraceOfAFileSystemNamesItsVersion() {
        Outcome replay = files.run("replay", "runs/files/0x1");
        assertTrue(replay.out().contains("from version 0.1.0+g371baab"), replay::toString);
    }

    @Test
    void historyOfADatabaseHasTheSameVerdict() {
        assertTrue(
                files.succeeds("check", "runs/transfers/0x1/history.edn").out().contains("PASSED"));
    }

    @Test
    void failureOfADatabaseIsExplained() {
        assertTrue(files.replacing("explain", "runs/broken-commits-shrunk/0x0")
                .out()
                .contains("Necessary faults"));
    }

    @ParameterizedTest
    @CsvSource({
        "run, dynamo-register/0x1/scenario.yaml, PASSED",
        "replay, dynamo-register/0x1, IDENTICAL",
        "replay, dynamo-siblings/0x1, IDENTICAL",
        "explain, dynamo-siblings/0x1, linearizable",
        "shrink, dynamo-siblings/0x1, SHRUNK"
    })
    void registerOnDynamoWorksWithAWarning(String command, String path, String shown) {
        Outcome outcome = command.equals("run")
                ? files.succeeds(command, "runs/" + path, "--seed", "1", "--out", "runs/again")
                : files.succeeds(command, "runs/" + path);
        assertTrue(outcome.out().contains(shown) && outcome.err().contains("warning[W015]"), outcome::toString);
    }

    @Test
    void savedCaseOfADatabaseStillFails() {
        Outcome replay = files.run("replay", "cases");
        assertEquals(1, replay.exitCode(), replay::toString);
        assertTrue(replay.out().contains("still fails atomic-commitment"), replay::toString);
    }
}
