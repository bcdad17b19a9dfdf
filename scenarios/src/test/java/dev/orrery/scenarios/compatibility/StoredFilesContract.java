package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.sweep.SweepFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests for the stored files that are kept from every release since 0.3.0. Each release has a subclass. */
abstract class StoredFilesContract {
    final ReleasedFiles files;

    StoredFilesContract(String release, Path directory) throws IOException {
        files = ReleasedFiles.copy(release, directory);
    }

    @ParameterizedTest
    @CsvSource({"measured, linearizable", "bug, leader-completeness", "replicas, replicas-durable"})
    @Tag("long")
    @Tag("promises")
    void reportIsCreatedForARun(String run, String shown) throws IOException {
        files.succeeds("report", "runs/" + run + "/0x1");
        files.assertCompleteReport("runs/" + run + "/0x1", shown);
    }

    @ParameterizedTest
    @ValueSource(strings = {"small", "bug", "replicas", "fsync", "measured", "election"})
    void replayIsIdentical(String run) {
        Outcome replay = files.succeeds("replay", "runs/" + run + "/0x1");
        assertTrue(replay.out().contains("IDENTICAL"), replay::toString);
    }

    @Test
    void storedSweepGetsAReport() throws Exception {
        Path sweep = files.path("runs/fsync/expect=pass/sweep/0x0..0x1");
        SweepFolder.writeReport(sweep);
        assertTrue(Files.readString(sweep.resolve("report.html"))
                .contains("orrery run fsync.yaml --seed 0x0 --set expect=pass"));
    }

    @Test
    void indexListsComparisonsStudiesAndSweeps() throws IOException {
        // Since 0.5.0, a sweep has a report that the index links to. An older sweep is summarized in the index.
        String report = "runs/fsync/expect=pass/sweep/0x0..0x1/report.html";
        String sweep = Files.exists(files.path(report)) ? report : "fsynced-data-durable: 2 seeds";
        files.succeeds("report", ".");
        String index = Files.readString(files.path("index.html"));
        for (String shown : List.of("small/compare", "runs/rings", sweep)) {
            assertTrue(index.contains(shown), shown);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | check runs/small/0x1/history.edn
            1 | check runs/fsync/0x1/history.edn
            1 | replay cases
            1 | replay runs/bug/0x1/shrunk.yaml
            1 | sweep merge runs/fsync/expect=pass/sweep/0x0..0x1/part.json --out merged
            """)
    void storedFileHasItsReleasedVerdict(int exitCode, String command) {
        Outcome outcome = files.run(command.split(" ", -1));
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | run small.yaml --seed 1 --out runs/
            0 | run rings.yaml --seed 1 --out runs/
            0 | shrink runs/bug/0x1
            0 | explain runs/bug/0x1 --points 2
            1 | sweep fsync.yaml --seeds 2 --set expect=pass --junit junit.xml --out runs/
            0 | compare small.yaml --set system.nodes=5 --seeds 2 --out runs/
            0 | assess cluster.yaml --seeds 1 --out runs/
            0 | balance -n a,b,c -k keys.csv --no-charts --out runs/balance
            """)
    void commandReplacesItsReleasedOutputOnceUnrecordedFilesAreDeleted(int exitCode, String command) {
        Outcome outcome = files.replacing(command.split(" ", -1));
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }
}
