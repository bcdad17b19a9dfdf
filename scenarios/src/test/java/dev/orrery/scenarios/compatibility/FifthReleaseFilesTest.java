package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.output.SavedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Tests that the files in {@code v1-82eb8785}, from the fifth released version 0.4.0, work with this version. */
@Tag("slow")
final class FifthReleaseFilesTest extends StoredFilesContract {
    FifthReleaseFilesTest(@TempDir Path directory) throws IOException {
        super("v1-82eb8785", directory);
    }

    /** In 0.4.0, a workload without {@code clients} had five clients, even if requests had to wait for them. */
    @ParameterizedTest
    @ValueSource(strings = {"runs/open-loop/0x1", "runs/stale-read/0x0"})
    void runKeepsItsDefaultClients(String run) {
        assertReplayHasStoredDigest(run);
    }

    /** Neither case sets {@code clients}. The first selects requests with {@code only}, and the second has the whole load. */
    @ParameterizedTest
    @ValueSource(strings = {"cases/stale-read-linearizable-0x0-18595b.yaml", "runs/stale-read/0x0/shrunk.yaml"})
    void savedCaseKeepsItsDefaultClients(String file) {
        Outcome replay = files.run("replay", file);
        assertEquals(1, replay.exitCode(), replay::toString);
        assertTrue(replay.out().contains("still fails linearizable, with the same digest"), replay::toString);
    }

    /** In 0.4.0, {@code nemesis: partitions} separated only a lock's servers. This run has four such partitions. */
    @Test
    void lockRunKeepsItsRandomPartitions() {
        assertReplayHasStoredDigest("runs/redlock/0x1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"scenario.yaml", "plan.yaml"})
    void scenarioInARunDirectoryKeepsItsDefaultClients(String file) throws Exception {
        files.succeeds("run", "runs/open-loop/0x1/" + file, "--seed", "1", "--out", "again/");
        assertEquals(
                List.of("c1", "c2", "c3", "c4", "c5"),
                SavedRun.result(files.path("again/latest")).system().clients());
    }

    @Test
    void logReportCanReplaceItsReleasedOutput() {
        files.succeeds("report", "after.log.gz", "--no-charts", "--out", "runs/log");
    }

    private void assertReplayHasStoredDigest(String run) {
        String digest = JsonMapper.shared()
                .readTree(files.path(run + "/result.json"))
                .get("digest")
                .asString();
        Outcome replay = files.succeeds("replay", run);
        assertTrue(replay.out().contains("IDENTICAL") && replay.out().contains(digest), replay::toString);
    }
}
