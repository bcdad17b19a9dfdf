package dev.orrery.scenarios.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The verdict and the stored files of a comparison that stopped early. */
final class StoppedComparisonTest {
    private static final SeedRange SEEDS = SeedRange.parse("6");

    @TempDir
    private Path base = Path.of("");

    private static List<Variant> variants(String limit) {
        String scenario = """
                name: slow
                system: {name: brittle, nodes: 3, options: {flaw: none}}
                duration: 1s
                network: {latency: %s}
                workload: {name: register, clients: 3, rate: 100/s, mix: {read: 1}}
                thresholds: {op-latency.p50: < %s}
                """;
        return List.of(
                new Variant("fast", Brittle.read(scenario.formatted("1ms", limit))),
                new Variant("slow", Brittle.read(scenario.formatted("4ms", limit))));
    }

    private static Comparison interruptedAfter(int seeds, ComparisonState state) {
        Progress progress = Progress.NONE.cancelledWhen(() -> state.done() == seeds);
        return PairedRuns.compare(state, 1, Long.MAX_VALUE, progress, () -> {});
    }

    private ComparisonFolder folder(String limit) throws FolderException {
        return ComparisonFolder.in(base, variants(limit), SEEDS);
    }

    private static boolean keep(ComparisonFolder folder, Comparison comparison) throws FolderException {
        return folder.keep(comparison, "", failure -> "");
    }

    private static JsonNode stored(ComparisonFolder folder, String name) throws IOException {
        return JsonMapper.shared().readTree(Files.readString(folder.path().resolve(name)));
    }

    private void storeAllSeeds(String limit) throws FolderException {
        ComparisonFolder folder = folder(limit);
        assertTrue(keep(folder, folder.run(false, 1, Long.MAX_VALUE, Progress.NONE)));
    }

    @ParameterizedTest
    @CsvSource({"1s, 2, interrupted, inconclusive", "1s, 6, complete, pass", "5ms, 2, interrupted, fail"})
    void interruptedComparisonDoesNotPass(String limit, int seeds, String ending, String verdict) throws Exception {
        ComparisonFolder folder = folder(limit);
        keep(folder, interruptedAfter(seeds, new ComparisonState(variants(limit), SEEDS)));

        JsonNode json = stored(folder, "comparison.json");
        assertEquals(ending, json.get("ending").asString());
        assertEquals(verdict, json.get("verdict").asString());
        assertTrue(
                Files.readString(folder.path().resolve("report.html")).contains("class=\"verdict " + verdict + "\""));
    }

    @Test
    void timeLimitJudgesTheSeedsThatRan() {
        ComparisonState state = new ComparisonState(variants("1s"), SEEDS);
        interruptedAfter(2, state);
        assertEquals(Verdict.PASS, state.compare(Ending.TIME_LIMIT).verdict());
    }

    @Test
    void stoppedComparisonKeepsALargerResult() throws Exception {
        storeAllSeeds("5ms");
        ComparisonFolder folder = folder("5ms");
        assertFalse(keep(folder, interruptedAfter(2, new ComparisonState(variants("5ms"), SEEDS))));
        assertEquals(6, stored(folder, "comparison.json").get("seeds").asInt());
    }

    @Test
    void stoppedComparisonKeepsALargerState() throws Exception {
        storeAllSeeds("1s");
        ComparisonFolder folder = folder("1s");
        folder.run(false, 1, Long.MAX_VALUE, Progress.NONE.cancelledWhen(() -> true));
        assertEquals(6, stored(folder, "part.json").get("runs").size());
    }

    @Test
    void stoppedComparisonReplacesTheResultOfOtherInputs() throws Exception {
        storeAllSeeds("5ms");
        ComparisonFolder folder = folder("1s");
        assertTrue(keep(folder, interruptedAfter(2, new ComparisonState(variants("1s"), SEEDS))));
        assertEquals(2, stored(folder, "comparison.json").get("seeds").asInt());
    }
}
