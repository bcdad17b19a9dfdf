package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.rerun.ViewerFiles;
import dev.orrery.sim.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code explain} shows first: the suspect steps and the stall, in a shrunk case if the run is long. Each scenario has its seed. */
@Tag("slow")
final class SuspectStepsTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Path CASE = Path.of("src/test/resources/dev/orrery/scenarios/cli/debugging/release-case.yaml");

    /** The step of that case in which c2 deletes the key of c1. */
    private static final int DELETION = 14;

    /** A replica never requests the values that it missed during the partition. */
    private static final String STUCK = """
            name: stuck
            seed: 1
            system: {name: multi-paxos-kv, nodes: 3, options: {mutant: P15}}
            duration: 12s
            workload: {name: register, rate: 10/s}
            faults: [{partition: n3, at: 2s, for: 1s}]
            heal: {at: 5s, converge-within: 4s}
            checks: [replicas-catch-up]
            """;

    private static final String LONG = """
            name: long
            seed: 4
            system: {name: redlock, servers: 3, options: {mutant: L05}}
            duration: 10s
            workload: {name: critical-section, clients: 3}
            nemesis: network
            """;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void faultyStepIsASuspect() throws IOException {
        JsonNode explanation = explain(run(Files.readString(CASE)));

        assertTrue(suspects(explanation).contains(DELETION), explanation::toString);
        assertTrue(suspects(explanation).size() <= 3);
        assertTrue(explanation.path("stall").isNull());
    }

    @Test
    void viewAndExplainMarkTheSameSteps() throws IOException {
        Path run = run(Files.readString(CASE));
        assertEquals(Optional.empty(), ViewerFiles.complete(run, Progress.NONE));
        List<Integer> viewed = marked("(?m)^\\* +(\\d+) ", run.resolve("key-steps.txt"));

        List<Integer> explained = suspects(explain(run));

        assertEquals(explained, viewed);
        assertEquals(explained, marked("class=\"suspect\" href=\"#step=(\\d+)", run.resolve("report.html")));
    }

    @Test
    void stallStartsWithTheLastProgressOfTheLaggingReplica() throws IOException {
        JsonNode explanation = explain(run(STUCK), "--no-shrink", "--budget", "0s");
        JsonNode stall = explanation.path("stall");
        JsonNode progress = explanation
                .path("steps")
                .valueStream()
                .filter(step -> step.path("step").equals(stall.path("step"))
                        && step.path("node").asString().equals("n3"))
                .findFirst()
                .orElseThrow();

        assertEquals("n3", stall.path("node").asString());
        assertTrue(progress.path("changes").toString().contains("lastApplied"), progress::toString);
        assertEquals(2, progress.path("t").asLong() / 1e9, 0.2);
        assertTrue(stall.path("repeats").asInt() >= 50, stall::toString);
    }

    @Test
    void longRunIsShrunkFirst() throws IOException {
        Path run = run(LONG);

        JsonNode explanation = explain(run);

        assertTrue(explanation.at("/shrunk/events").asInt() > 1000);
        assertTrue(explanation.at("/shrunk/atFixedPoint").asBoolean());
        assertTrue(suspects(explanation).stream().allMatch(step -> step < 50), explanation::toString);
        assertTrue(SavedCase.isMinimal(Files.readString(run.resolve("shrunk.yaml"))));
        Path page = run.resolve("shrunk")
                .resolve(explanation.path("seed").asString().replaceFirst("0x0+(?=.)", "0x"))
                .resolve("report.html");
        assertEquals(suspects(explanation), marked("class=\"suspect\" href=\"#step=(\\d+)", page));
    }

    @Test
    void longRunIsExplainedAsItIsOnRequest() throws IOException {
        Path run = run(LONG);

        assertTrue(explain(run, "--no-shrink").path("shrunk").isNull());
        assertFalse(Files.exists(run.resolve("shrunk.yaml")));
    }

    @Test
    void anotherSeedLeavesTheCaseOfTheStoredRunAlone() throws IOException {
        Path run = run(LONG);

        assertFalse(explain(run, "--seed", "6").path("shrunk").isNull());
        assertFalse(Files.exists(run.resolve("shrunk.yaml")));
    }

    @Test
    void editedCaseIsKept() throws IOException {
        Path run = run(LONG);
        Path edited = Files.writeString(run.resolve("shrunk.yaml"), "# My notes.");

        assertFalse(suspects(explain(run)).isEmpty());
        assertEquals("# My notes.", Files.readString(edited));
    }

    @Test
    void systemThatIsOnlyLateHasNoStall() throws IOException {
        JsonNode explanation = explain(run("""
                name: late
                seed: 1
                system: {name: raft-kv, nodes: 3}
                duration: 5s
                workload: {name: register, rate: 10/s}
                faults: [{partition: n3, at: 2s, for: 1s}]
                heal: {at: 3s, converge-within: 1ms}
                """), "--budget", "0s");

        assertTrue(explanation.path("stall").isNull(), explanation::toString);
    }

    private Path run(String scenario) throws IOException {
        Path file = Files.writeString(directory.resolve("scenario.yaml"), scenario);
        orrery("run", file.toString(), "--out", directory.resolve("runs").toString());
        return directory.resolve("runs/latest").toRealPath();
    }

    /** Explains a run without a time limit, and with the least effort for the failure's probability. */
    private static JsonNode explain(Path run, String... options) {
        Stream<String> words = Stream.of("explain", run.toString(), "--json", "--points", "2", "--tries", "1");
        return JSON.readTree(orrery(Stream.concat(words, Stream.of(options)).toArray(String[]::new))
                .out());
    }

    private static List<Integer> suspects(JsonNode explanation) {
        return explanation
                .path("suspectSteps")
                .valueStream()
                .map(JsonNode::asInt)
                .toList();
    }

    private static List<Integer> marked(String pattern, Path file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .distinct()
                .toList();
    }
}
