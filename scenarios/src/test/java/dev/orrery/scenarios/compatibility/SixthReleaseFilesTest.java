package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that the files in {@code v1-b2e9c141}, from the sixth released version 0.5.0, work with this version. */
@Tag("slow")
final class SixthReleaseFilesTest extends StoredFilesContract {
    SixthReleaseFilesTest(@TempDir Path directory) throws IOException {
        super("v1-b2e9c141", directory);
    }

    /** These runs use what 0.5.0 added: partitions of a lock's clients, changes to a proxy's pool, and faults without effect. */
    @ParameterizedTest
    @ValueSource(strings = {"redlock", "proxy", "outage"})
    void replayHasTheStoredDigest(String run) {
        Outcome replay = files.succeeds("replay", "runs/" + run + "/0x1");
        assertTrue(replay.out().contains(result(run).get("digest").asString()), replay::toString);
    }

    /** Clients on demand now share their view of the servers. */
    @Test
    void runWithClientsOnDemandOpensAndNamesTheVersionThatDiffers() {
        Outcome replay = files.run("replay", "runs/open-loop/0x1");

        assertEquals(4, replay.exitCode(), replay::toString);
        assertTrue(replay.out().contains("0.5.0"), replay::toString);
        files.succeeds("check", "runs/open-loop/0x1/history.edn");
        files.succeeds("report", "runs/open-loop/0x1");
    }

    @Test
    void savedCasesFailWithTheSameEvents() {
        JsonNode replays = json(files.run("replay", "cases", "--json")).get("replays");
        assertEquals(
                List.of("still-fails", "still-fails"),
                replays.valueStream()
                        .map(replay -> replay.get("outcome").asString())
                        .toList());
    }

    @Test
    void csvExportHasTheRequestsOfItsRun() {
        files.succeeds("check", "operations.csv");
        JsonNode report = json(files.succeeds("report", "operations.csv", "--no-charts", "--json", "--out", "out/"));
        assertEquals(
                result("small").at("/requests/ok").longValue(),
                report.at("/total/ok").longValue());
    }

    @Test
    @Tag("long")
    @Tag("promises")
    void reportIsCreatedForAnExplainedOutage() throws IOException {
        files.succeeds("report", "runs/outage/0x1");
        files.assertCompleteReport("runs/outage/0x1", "unavailable");
    }

    @Test
    void logReportCanReplaceItsReleasedOutput() {
        files.succeeds("report", "after.log.gz", "--no-charts", "--out", "runs/log");
    }

    private JsonNode result(String run) {
        return JsonMapper.shared().readTree(files.path("runs/" + run + "/0x1/result.json"));
    }

    private static JsonNode json(Outcome outcome) {
        return JsonMapper.shared().readTree(outcome.out());
    }
}
