package dev.orrery.acceptance.generated;

import static dev.orrery.acceptance.generated.Workspace.assertContains;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.acceptance.generated.Workspace.Result;
import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.sweep.Part;
import dev.orrery.scenarios.sweep.PartFile;
import dev.orrery.scenarios.sweep.Summary;
import dev.orrery.scenarios.sweep.SweepFolder;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The properties of a sweep. Its verdict is derived independently here, from the output of {@code run}. */
final class SweepProperties {
    private static final int SEEDS = 4;

    /** The scenario of {@link Launched}. */
    private static volatile String launched = "";

    private final Workspace space;
    private final Result whole;

    /** A user's test, which runs only when it is launched from here. */
    static final class Launched {
        @SimulationTest(seeds = SEEDS)
        void scenario(Trial trial) {
            trial.scenario(launched).run();
        }
    }

    SweepProperties(Workspace space) throws IOException {
        this.space = space;
        whole = space.orrery(
                "sweep", space.file, "--seeds", SEEDS, "-v", "--junit", space.directory.resolve("junit.xml"));
    }

    List<Executable> all() {
        return List.of(
                this::verdictFollowsFromTheRuns,
                this::shardsMergeToTheWhole,
                this::stoppedSweepResumesToTheWhole,
                this::junitAgrees,
                this::suggestsAnUnexpectedFailure,
                this::figuresAreTheSameEverywhere);
    }

    private List<JsonNode> runs(int seeds) throws IOException {
        List<JsonNode> runs = new ArrayList<>();
        for (int seed = 0; seed < seeds; seed++) {
            runs.add(space.run(seed).json());
        }
        return runs;
    }

    private static long count(List<JsonNode> runs, String verdict) {
        return runs.stream()
                .filter(run -> run.path("verdict").asString().equals(verdict))
                .count();
    }

    static boolean failsUnexpectedly(JsonNode run) {
        return run.path("verdict").asString().equals("fail")
                && !run.path("expected").asBoolean();
    }

    /** Returns whether a run is inconclusive among other seeds too, which can exercise the faults, checks and limits that it omitted. */
    private static boolean staysInconclusive(JsonNode run) {
        return run.path("verdict").asString().equals("inconclusive")
                && (run.at("/operations/ok").asLong(0) == 0
                        || Stream.of("checks", "thresholds")
                                .flatMap(list -> run.path(list).valueStream())
                                .anyMatch(
                                        each -> !each.path("verdict").asString().equals("pass")
                                                && !each.hasNonNull("notExercised")));
    }

    /** Returns the exit codes that the first seeds allow. */
    private List<Integer> allowed(int seeds) throws IOException {
        List<JsonNode> runs = runs(seeds);
        boolean missesGoal = IntStream.range(0, space.scenario.goals().size())
                .anyMatch(goal -> runs.stream()
                        .allMatch(run -> run.at("/goals/" + goal + "/seen").asLong() == 0));
        boolean hasDoubt = count(runs, "inconclusive") > 0;
        if (runs.stream().anyMatch(SweepProperties::failsUnexpectedly)) {
            return List.of(1);
        } else if (missesGoal) {
            return List.of(seeds == SEEDS ? 1 : 3);
        } else if (space.scenario.expectedFailure().isPresent()) {
            return List.of(count(runs, "fail") > 0 ? 0 : seeds == SEEDS && !hasDoubt ? 1 : 3);
        }
        // A hunt also needs enough runs whose faults had an effect.
        return space.scenario.hunt() && 3 * count(runs, "pass") >= seeds ? List.of(0, 3) : List.of(hasDoubt ? 3 : 0);
    }

    private void verdictFollowsFromTheRuns() throws IOException {
        assertTrue(allowed(SEEDS).contains(whole.exitCode()), "sweep exits with " + whole.exitCode());
        Result fast = space.orrery("sweep", space.file, "--seeds", SEEDS, "--fail-fast", "--json");
        assertTrue(
                allowed(fast.json().path("seeds").asInt()).contains(fast.exitCode()),
                "--fail-fast exits with " + fast.exitCode());
    }

    private void shardsMergeToTheWhole() throws IOException {
        List<Path> parts = new ArrayList<>();
        for (String shard : List.of("2/2", "1/2")) {
            Result part = space.orrery("sweep", space.file, "--seeds", SEEDS, "--shard", shard, "--json");
            assertTrue(part.exitCode() != 1 || whole.exitCode() == 1, "only a shard fails");
            parts.add(part.file("part-.-of-2.json"));
        }
        assertIsWhole(space.orrery("sweep", "merge", parts.get(0), parts.get(1), "--json"));
    }

    /** A real time limit would depend on the machine, so this builds the state that it leaves after half of the seeds. */
    private void stoppedSweepResumesToTheWhole() throws IOException {
        Part half = state(space.orrery("sweep", space.file, "--seeds", SEEDS / 2));
        Part stopped = new Part(state(whole).plan(), half.done(), half.tally(), Ending.TIME_LIMIT);
        Summary summary = new Summary(stopped);
        int exitCode = summary.verdict() == Verdict.PASS ? 0 : summary.verdict() == Verdict.FAIL ? 1 : 3;
        assertTrue(allowed(SEEDS / 2).contains(exitCode), "stopped sweep exits with " + exitCode);
        Path out = space.directory.resolve("resumed");
        assertDoesNotThrow(() -> SweepFolder.of(out, stopped.plan()).keep(summary, List.of(), false));
        assertIsWhole(space.orreryIn(out, "sweep", space.file, "--seeds", SEEDS, "--resume"));
    }

    private static Part state(Result sweep) throws IOException {
        return PartFile.read(Files.readString(sweep.file("part.json")));
    }

    private void assertIsWhole(Result other) throws IOException {
        assertEquals(whole.exitCode(), other.exitCode(), "merged or resumed");
        assertIterableEquals(
                Files.readAllLines(whole.file("summary.json")), Files.readAllLines(other.file("summary.json")));
    }

    private void junitAgrees() throws IOException {
        assertContains(
                Files.readString(space.directory.resolve("junit.xml")),
                "failures=\"%d\" errors=\"%d\""
                        .formatted(whole.exitCode() == 1 ? 1 : 0, whole.exitCode() == 3 ? 1 : 0));
        launched = ScenarioWriter.write(space.scenario);
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        Properties before = (Properties) System.getProperties().clone();
        try {
            System.setProperty("orrery.shrink", "0s");
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass(Launched.class))
                                    .build(),
                            listener);
        } finally {
            System.setProperties(before);
        }
        assertEquals(
                whole.exitCode() == 0 ? 1 : 0,
                listener.getSummary().getTestsSucceededCount(),
                () -> "JUnit: "
                        + listener.getSummary().getFailures().stream()
                                .map(failure -> failure.getException().toString())
                                .toList());
    }

    private void suggestsAnUnexpectedFailure() throws IOException {
        String page = whole.page("sweep/.*/report.html");
        if (runs(SEEDS).stream().anyMatch(SweepProperties::failsUnexpectedly)) {
            for (String output : List.of(whole.out(), page)) {
                assertEquals(
                        1,
                        space.orrery(Workspace.suggestions(output, "run").get(0))
                                .exitCode(),
                        "suggested run");
            }
        }
        // The explanations of failures are checked with single runs.
        for (Object[] command : Workspace.suggestions(count(runs(SEEDS), "fail") == 0 ? page : "", "explain")) {
            assertEquals(0, space.orrery(command).exitCode(), Arrays.toString(command));
        }
    }

    private void figuresAreTheSameEverywhere() throws IOException {
        List<JsonNode> runs = runs(SEEDS);
        JsonNode summary = new JsonMapper().readTree(whole.file("summary.json"));
        assertEquals(count(runs, "fail"), summary.path("failed").asLong(), "failed");
        assertEquals(
                runs.stream().mapToLong(run -> run.at("/requests/ok").asLong(0)).sum(),
                summary.at("/requests/ok").asLong(0),
                "ok");
        for (String output : List.of(whole.out(), whole.page("sweep/.*/report.html"))) {
            assertContains(
                    output,
                    count(runs, "fail") + " failed, "
                            + runs.stream()
                                    .filter(SweepProperties::staysInconclusive)
                                    .count() + " inconclusive");
            for (JsonNode threshold : summary.path("thresholds")) {
                String name = threshold.path("name").asString();
                String run = space.run(
                                (int) Seed.parse(threshold.path("worstSeed").asString())
                                        .value())
                        .page("report.html");
                if (threshold.path("missed").asLong() > 0) {
                    boolean isBound = threshold.path("worstAtLeast").asBoolean(false);
                    assertTrue(isBound || !run.contains("\n " + name + ": at least "), "the worst value is a bound");
                    assertContains(
                            output,
                            "worst " + (isBound ? ">=" : "")
                                    + threshold.path("worst").asString());
                }
            }
        }
    }
}
