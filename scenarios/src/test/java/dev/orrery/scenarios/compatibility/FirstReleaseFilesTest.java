package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files in {@code v1}, from the first released version 0.1.0+gf484743, work with this version. */
final class FirstReleaseFilesTest {
    private static final String BUG = "runs/raft-vote-without-log-check-shrunk/0x1";

    private final ReleasedFiles files;

    FirstReleaseFilesTest(@TempDir Path folder) throws IOException {
        files = ReleasedFiles.copy("v1", folder);
    }

    @Test
    void reportIsCreatedForARunOfTheFirstRelease() throws IOException {
        files.succeeds("report", "runs/small/0x1");
        files.assertCompleteReport("runs/small/0x1", "linearizable");
    }

    @Test
    void indexIsCreatedForAFolderOfTheFirstRelease() throws IOException {
        files.succeeds("report", ".");
        String index = Files.readString(files.path("index.html"));
        for (String name : List.of("raft-vote-without-log-check-shrunk", "small", "small-votes")) {
            assertTrue(index.contains(name), name);
        }
    }

    @Test
    void traceOfTheFirstReleaseIsReplayed() {
        for (String run : List.of("runs/small/0x1", BUG)) {
            Outcome replay = files.run("replay", run);
            assertTrue(replay.out().contains("from version 0.1.0+gf484743"), replay::toString);
        }
    }

    @Test
    void runOfTheFirstReleaseIsExported() {
        for (String format : List.of("csv", "hgrm", "shiviz", "perfetto", "mermaid")) {
            assertTrue(
                    files.succeeds("export", "runs/small/0x1", "--to", format)
                                    .out()
                                    .length()
                            > 100,
                    format);
        }
    }

    @Test
    void historyOfTheFirstReleaseHasTheSameVerdict() {
        assertTrue(files.succeeds("check", "runs/small/0x1/history.edn").out().contains("PASSED"));
    }

    @Test
    void failureOfTheFirstReleaseIsExplained() {
        assertTrue(files.replacing("explain", BUG, "--points", "2").out().contains("leader-completeness"));
    }

    @Test
    void savedCaseOfTheFirstReleaseStillFails() {
        Outcome replay = files.run("replay", "cases");
        assertEquals(1, replay.exitCode(), replay::toString);
        assertTrue(replay.out().contains("1 still fails, 0 fixed, 0 no longer apply"), replay::toString);
    }

    @Test
    void sweepPartsOfTheFirstReleaseAreMerged() {
        String parts = "runs/small/sweep/0x0..0x3/part-";
        assertTrue(files.succeeds("sweep", "merge", parts + "1-of-2.json", parts + "2-of-2.json", "--out", "merged")
                .out()
                .contains("PASSED  4 seeds"));
    }

    @Test
    void interruptedSweepOfAnotherVersionIsNotResumed() {
        Outcome resumed = files.run("sweep", "small.yaml", "--seeds", "40", "--out", "cut", "--resume");
        assertEquals(2, resumed.exitCode(), resumed::toString);
        assertTrue(resumed.err().contains("version 0.1.0+gf484743 to "), resumed::toString);
    }
}
