package dev.orrery.acceptance.generated;

import static dev.orrery.acceptance.generated.Workspace.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.acceptance.generated.Workspace.Result;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.defaults.WidenedScenario;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Breach;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The properties of a comparison between a scenario and a variant of it. */
final class CompareProperties {
    private static final int SEEDS = 9;
    private static final List<String> CHANGES =
            List.of("network.latency=30ms", "faults=[]", "workload.timeout=150ms", "network.loss=10%");

    private final Workspace space;
    private final String variant;
    private final Result pair;
    private final JsonNode result;

    CompareProperties(Workspace space, long seed) throws IOException {
        this.space = space;
        String change = space.text.contains("mutant")
                ? "system.options.mutant=none"
                : space.text.contains("expect") ? "faults=[]" : new RandomStream(seed).pick(CHANGES);
        variant = write(
                "variant.yaml",
                WidenedScenario.read(
                                space.text, change, seed / 4 % 2 == 0 ? CHANGES.get(0) : change, "description=variant")
                        .orElse(described("variant")));
        pair = space.orrery("compare", space.file, variant, "--seeds", SEEDS, "--json");
        result = pair.json().at("/variants/0");
    }

    List<Executable> all() {
        return List.of(
                this::swappingReversesTheResult,
                this::copyIsEqualAndChangesNothing,
                this::agreesWithTheRuns,
                this::soleViolatorIsNotBetter);
    }

    /** Returns the scenario with another description, because a comparison skips identical variants. */
    private Scenario described(String description) {
        return WidenedScenario.read(space.text, "description=" + description).orElseThrow();
    }

    private String write(String name, Scenario scenario) throws IOException {
        return space.write(name, ScenarioWriter.write(scenario));
    }

    private void swappingReversesTheResult() throws IOException {
        Result swapped = space.orrery("compare", variant, space.file, "--seeds", SEEDS);
        String words = result.path("result").asString();
        String reversed = Map.of("better", "worse", "worse", "better").getOrDefault(words, words);
        JsonNode json = new JsonMapper().readTree(swapped.file("comparison.json"));
        assertEquals(
                List.of(pair.exitCode(), reversed),
                List.of(swapped.exitCode(), json.at("/variants/0/result").asString()),
                "swapped");
        assertContains(swapped.out(), reversed.toUpperCase(Locale.ROOT));
        boolean hasLatency = !space.scenario.workload().provider().name().matches("scheduled-job|leader-election");
        String shown =
                space.run(0).json().at("/impact/operation").asString().replaceFirst("^all$", "op") + "-latency.p99";
        for (JsonNode metric : json.at("/variants/0/measures")) {
            if (hasLatency
                    && metric.path("name").asString().equals(shown)
                    && metric.path("seeds").asInt() == SEEDS) {
                String p99 = (metric.path("variantAtLeast").asBoolean(false) ? " >=" : " ")
                        + Durations.brief(Math.round(metric.path("variant").asDouble()));
                assertContains(swapped.page("report.html"), p99);
                // With limits, the terminal shows their worst seeds instead of the means.
                if (space.scenario.thresholds().isEmpty()) {
                    assertContains(swapped.out(), p99);
                }
            }
        }
    }

    private void copyIsEqualAndChangesNothing() throws IOException {
        String third = space.write(
                "third.yaml", Files.readString(Path.of(variant)).replaceFirst("description: .*", "description: third"));
        JsonNode variants = space.orrery(
                        "compare",
                        space.file,
                        variant,
                        write("copy.yaml", described("copy")),
                        third,
                        "--seeds",
                        SEEDS,
                        "--json")
                .json()
                .path("variants");
        assertEquals(result.path("result"), variants.at("/0/result"), "with further variants");
        assertTrue(variants.at("/1/result").asString().matches("no difference found|inconclusive"), "copy");
        variants.at("/1/measures")
                .forEach(metric -> assertEquals(0, metric.path("difference").asDouble(), metric::toString));
    }

    private void agreesWithTheRuns() throws IOException {
        List<FinishedRun> finished = LongStream.range(0, SEEDS)
                .mapToObj(seed -> Runs.run(Subject.of(space.scenario, ""), new Seed(seed), RunOptions.DEFAULT))
                .toList();
        List<RunResult> runs = finished.stream().map(FinishedRun::result).toList();
        JsonNode first = pair.json().at("/failures/0");
        assertEquals(
                runs.stream()
                        .map(RunResult::outcome)
                        .filter(outcome -> outcome.verdict() == Verdict.FAIL && !outcome.expected())
                        .count(),
                first.path("variant").asString("").equals(space.file)
                        ? first.path("seeds").asLong()
                        : 0,
                "failed seeds");
        for (JsonNode failure : pair.json().path("failures")) {
            assertEquals(
                    1,
                    space.orrery(Workspace.suggestions(failure.path("reproduce").asString(), "run")
                                    .get(0))
                            .exitCode(),
                    "reproduce");
        }
        // A comparison continues after a violation, so it then measures more than the run.
        if (runs.stream().flatMap(run -> Breach.in(run).stream()).noneMatch(Breach::isCheck)) {
            List<Long> values = new ArrayList<>();
            boolean isBound = false;
            for (FinishedRun run : finished) {
                run.result()
                        .requests()
                        .latency(LatencyFigures.ALL)
                        .map(LatencyFigures::p99)
                        .ifPresent(values::add);
                isBound |= run.requests()
                        .latencies(Threshold.ALL_OPERATIONS)
                        .percentile(0.99)
                        .filter(Measured::atLeast)
                        .isPresent();
            }
            for (JsonNode metric : result.path("measures")) {
                if (metric.path("name").asString().equals("op-latency.p99")
                        && metric.path("seeds").asInt() == SEEDS) {
                    assertEquals(
                            values.stream().mapToLong(Long::longValue).average().orElseThrow(),
                            metric.path("baseline").asDouble(),
                            1_000,
                            "p99");
                    assertEquals(isBound, metric.path("baselineAtLeast").asBoolean(false), "p99 is a bound");
                    assertFalse(isBound && metric.path("result").asString().equals("equal"), "equal bounds");
                }
            }
        }
    }

    private void soleViolatorIsNotBetter() {
        for (JsonNode metric : result.path("measures")) {
            boolean isBaselineClean = metric.path("baseline").asDouble() == 0;
            if (metric.path("name").asString().endsWith(" failed")
                    && isBaselineClean != (metric.path("variant").asDouble() == 0)) {
                assertNotEquals(
                        isBaselineClean ? "better" : "worse",
                        result.path("result").asString(),
                        metric::toString);
            }
        }
    }
}
