package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.result.ResultDocument;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.sim.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that the files in {@code v1-bfcb1a28}, from the eighth released version 0.7.0, work with this version. */
@Tag("slow")
final class EighthReleaseFilesTest extends StoredFilesContract {
    EighthReleaseFilesTest(@TempDir Path directory) throws IOException {
        super("v1-bfcb1a28", directory);
    }

    /** These runs have a nemesis with targets, an elastic load, and the path of an exhaustive search. */
    @ParameterizedTest
    @ValueSource(strings = {"aimed", "elastic", "paxos-promise-forgotten"})
    void replayOfANewKindOfRunIsIdentical(String run) {
        Outcome replay = files.succeeds("replay", "runs/" + run + "/0x1");
        assertTrue(replay.out().contains("IDENTICAL"), replay::toString);
    }

    /** These runs have an incomplete transfer and a renamed check. */
    @ParameterizedTest
    @ValueSource(strings = {"transfer", "replicas"})
    void migratedResultHasTheValuesOfItsReplay(String run) throws Exception {
        Path folder = files.path("runs/" + run + "/0x1");
        RunResult stored = SavedRun.result(folder);
        Path scenario = folder.resolve("scenario.yaml");
        Subject subject = ScenarioText.parseStored(
                scenario, Files.readString(scenario), stored.source().version());

        Replay.Same replay = assertInstanceOf(Replay.Same.class, Replay.of(stored, subject, Progress.NONE));

        String saved = ResultJson.DOCUMENT.text(new ResultDocument(replay.result(), "", List.of()));
        assertEquals(migrated(ResultJson.DOCUMENT.read(saved).result()), migrated(stored));
    }

    /** A new run differs from this one, because its pause waits for a candidate. */
    @Test
    void migratedResultKeepsItsLeadersAndItsOmittedFault() throws Exception {
        RunResult stored = SavedRun.result(files.path("runs/backlog/0x1"));

        assertEquals(1, stored.details().overlaps().size());
        assertTrue(stored.plan().warnings().stream()
                .anyMatch(warning -> warning.key().equals("faults.2")));
    }

    @Test
    void mergedSweepIsInconclusiveIfAFaultNeverTookPlace() {
        JsonNode merged = json("sweep", "merge", "runs/backlog/sweep/0x0..0x1/part.json", "--out", "merged", "--json");

        assertEquals("faults.2", merged.at("/faultWarnings/0/key").asString());
        assertEquals("inconclusive", merged.get("verdict").asString());
    }

    @Test
    void savedCasesStillFail() {
        assertEquals(
                List.of("still-fails", "still-fails-with-other-events"),
                json("replay", "cases", "--json").get("replays").findValuesAsString("outcome"));
    }

    private static List<Object> migrated(RunResult result) {
        // Version 0.7.0 had no doubts, other words for labels, warnings and leaders, warned about a backlog, and called
        // fewer outages a bound.
        return List.of(
                result.checks().stream()
                        .filter(check -> !StandingCheck.isDoubt(check.name()))
                        .toList(),
                result.plan().steps().stream()
                        .map(step ->
                                List.of(step.id(), step.at(), String.valueOf(step.until()), step.nodes(), step.what()))
                        .toList(),
                result.plan().warnings().stream()
                        .filter(warning -> !warning.key().equals("workload.rate"))
                        .map(warning -> List.of(warning.key(), warning.fired(), warning.isMinor()))
                        .toList(),
                result.breakdown(),
                result.details().overlaps().stream()
                        .map(overlap -> overlap.description().split(";", -1)[0])
                        .toList(),
                result.impact().facts().stream()
                        .filter(fact -> !fact.what().contains("leader"))
                        .toList(),
                result.impact().periods().stream()
                        .map(period -> Arrays.asList(period.faults(), period.requests(), period.p99(), period.harm()))
                        .toList(),
                result.notices(),
                result.exhibits(),
                String.valueOf(result.balance()));
    }

    private JsonNode json(String... words) {
        return JsonMapper.shared().readTree(files.run(words).out());
    }
}
