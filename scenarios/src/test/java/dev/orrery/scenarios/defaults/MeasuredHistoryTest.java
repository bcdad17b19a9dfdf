package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.cli.CommandLineRun;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Measurement;
import dev.orrery.sim.history.file.EdnWriter;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The report on a run's history gives the run's figures and verdicts, or a range that contains them. */
@Tag("seeds")
final class MeasuredHistoryTest {
    private static final List<String> LIMITS = List.of(
            "p50: < 30ms",
            "p90: < 300ms",
            "p99: < 1s",
            "max: < 2s",
            "unavailable: < 1s",
            "mean: < 100ms",
            "answered: '>= 95%'",
            "failed: < 3%",
            "unknown: < 2%",
            "throughput: '> 13/s'");

    /** Limits for a zone, as a scenario and the command line write them. */
    private static final Map<String, String> OF_ZONE = new TreeMap<>(Map.of(
            "p95: {limit: < 400ms, zone: b}", "b:p95 < 400ms",
            "error-rate: {limit: < 4%, zone: a}", "a:error-rate < 4%"));

    @TempDir
    private Path folder = Path.of("");

    @Test
    void reportAgreesWithTheRun() throws IOException {
        long decided = 0;
        long equal = 0;
        for (long seed : GeneratedScenario.seeds("0..14", "0..149").toArray()) {
            Subject subject = ZonedScenario.of(
                    seed,
                    "thresholds: {" + String.join(", ", LIMITS) + ", " + String.join(", ", OF_ZONE.keySet()) + "}");
            FinishedRun run = Runs.run(subject, new Seed(seed), RunOptions.LEAN);
            JsonNode reported = report(run.history()).get("thresholds");
            for (int i = 0; i < LIMITS.size() + OF_ZONE.size(); i++) {
                RunResult.Threshold expected = run.result().thresholds().get(i);
                String verdict = reported.get(i).get("verdict").asString();
                String context = "seed " + seed + ": " + expected + " " + reported.get(i) + "\n" + subject.text();
                if (!verdict.equals(Verdict.INCONCLUSIVE.word())) {
                    assertEquals(expected.verdict().word(), verdict, context);
                    assertSameValue(run, expected, reported.get(i), context);
                }
                // A history does not tell what a fault did to the requests of the warm-up.
                if (expected.verdict() != Verdict.INCONCLUSIVE
                        && Objects.requireNonNull(run.history().measurement())
                                .doubt()
                                .isEmpty()) {
                    decided++;
                    equal += verdict.equals(expected.verdict().word()) ? 1 : 0;
                }
            }
        }
        assertTrue(100 * equal >= 99 * decided, equal + " of " + decided);
    }

    /** A latency can differ if the history lacks requests. */
    private static void assertSameValue(
            FinishedRun run, RunResult.Threshold expected, JsonNode reported, String context) {
        boolean isLatency =
                Metric.kindOf(expected.name()).orElse(MetricKind.FAILED).isLatency();
        Measurement measurement = Objects.requireNonNull(run.history().measurement());
        if (!isLatency || Objects.requireNonNull(measurement.zones().get("")).unlisted() == 0) {
            assertEquals(expected.value(), reported.get("value").asString(), context);
        }
    }

    private JsonNode report(History history) throws IOException {
        StringBuilder text = new StringBuilder();
        EdnWriter.write(history, text);
        Path file = Files.writeString(folder.resolve("history.edn"), text);
        List<String> words = new ArrayList<>(
                List.of("report", file.toString(), "--json", "--no-charts", "--out=" + folder.resolve("report")));
        LIMITS.forEach(limit -> words.add("--threshold=" + limit.replace("'", "")));
        OF_ZONE.values().forEach(limit -> words.add("--threshold=" + limit));
        CommandLineRun.Outcome outcome = CommandLineRun.orrery(words.toArray(String[]::new));
        assertFalse(outcome.out().isEmpty(), outcome::toString);
        return new JsonMapper().readTree(outcome.out());
    }
}
