package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.explain.Ablation;
import dev.orrery.scenarios.explain.RunExplainer;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The commands around a run that has more events than they keep in memory. */
@Tag("slow")
final class LongRunsTest {
    private static final String FAILOVER = """
            name: failover
            seed: 1
            system: {name: raft-kv, nodes: 5}
            duration: %s
            workload: {name: register, rate: 100/s}
            faults: [{partition: {target: {role: leader}}, at: %s, for: 4s}]
            """;

    @TempDir
    private Path folder = Path.of("");

    private String scenario(String duration, String faultAt) throws IOException {
        return Files.writeString(folder.resolve(duration + faultAt + ".yaml"), FAILOVER.formatted(duration, faultAt))
                .toString();
    }

    private static JsonNode json(String... words) {
        return JsonMapper.shared().readTree(orrery(words).out());
    }

    @Test
    void longerDurationDoesNotChangeTheExplainedWaits() throws IOException {
        JsonNode brief = json("explain", scenario("15s", "5s"), "--json");
        JsonNode longer = json("explain", scenario("120s", "5s"), "--json");

        assertEquals(brief.path("cone"), longer.path("cone"));
        assertEquals(3, brief.at("/waited/0/requests").size());
        assertEquals(brief.path("waited"), longer.path("waited"));
    }

    @Test
    void longerDurationDoesNotChangeTheProbabilityOfAnOutage() throws IOException {
        List<JsonNode> likelihoods = new ArrayList<>();
        for (String duration : List.of("12s", "120s")) {
            String limit = "thresholds.unavailable=< 150ms";
            likelihoods.add(
                    json("explain", scenario(duration, "5s"), "--set", limit, "--points=4", "--tries=1", "--json")
                            .path("likelihood"));
        }

        assertEquals(likelihoods.get(0), likelihoods.get(1));
        assertTrue(likelihoods.get(1).path("horizon").asLong() < 12_000_000_000L);
        assertTrue(likelihoods.get(1).at("/points/1/t").asLong() > 0);
    }

    @Test
    void everyPointOfALongRunHasItsTime() throws IOException {
        String limit = "thresholds.op-latency.p99=< 1us";
        JsonNode points = json("explain", scenario("120s", "5s"), "--set", limit, "--points=7", "--tries=1", "--json")
                .at("/likelihood/points");

        assertEquals(20e9, points.at("/1/t").asDouble(), 3e9);
    }

    @Test
    void cancellationStopsTheFirstRunOfExplainAndShrink() {
        String text = FAILOVER.formatted("1h", "5s");
        Subject subject = Subject.of(
                Objects.requireNonNull(ScenarioReader.read("long.yaml", text).scenario()), text);
        AtomicInteger reports = new AtomicInteger();
        Progress counting = (done, total) -> reports.incrementAndGet();
        Progress progress = counting.cancelledWhen(() -> reports.get() >= 3);
        RunExplainer explainer = new RunExplainer(2, 1, RunExplainer.Depth.FACTS, Progress.NONE);

        assertThrows(CancellationException.class, () -> explainer.explain(subject, new Seed(1), false, progress));
        assertEquals(3, reports.getAndSet(0));
        assertThrows(CancellationException.class, () -> Shrinker.shrink(subject, new Seed(1), 10, progress));
        assertEquals(3, reports.get());
    }

    @Test
    void faultAfterTheEndOfTheRerunsIsUnnecessary() {
        String text = FAILOVER.formatted("60s", "5s")
                .replace("4s}]", "4s}, {kill: {target: {role: follower}, restart-after: 1s}, at: 50s}]");
        Subject subject = Subject.of(
                Objects.requireNonNull(ScenarioReader.read("two.yaml", text).scenario()), text);

        List<Ablation.Single> faults = Objects.requireNonNull(
                        new RunExplainer(2, 1, RunExplainer.Depth.FACTS, Progress.NONE)
                                .explain(subject, new Seed(1))
                                .orElseThrow()
                                .ablation())
                .faults();
        assertEquals(
                List.of(true, false),
                faults.stream().map(Ablation.Single::necessary).toList());
    }

    @Test
    void budgetStopsTheFirstRerun() throws IOException {
        assertEquals(
                3, orrery("explain", scenario("1h", "5s"), "--budget", "1ms").exitCode());
    }

    @Test
    void longerDurationDoesNotChangeTheFirstDifference() throws IOException {
        JsonNode brief = json("diff", scenario("3s", "1s"), scenario("3s", "2s"), "--json");
        JsonNode longer = json("diff", scenario("40s", "1s"), scenario("40s", "2s"), "--json");

        assertEquals(1_000_000_000L, brief.at("/first/a/t").asLong());
        assertEquals(brief.path("first"), longer.path("first"));
        assertEquals(0, brief.path("notes").size());
        assertEquals(1, longer.path("notes").size(), "says where it stopped");
    }

    @Test
    void lateDifferenceIsFound() throws IOException {
        JsonNode late = json("diff", scenario("40s", "38s"), scenario("40s", "39s"), "--json");

        assertEquals(38_000_000_000L, late.at("/first/a/t").asLong());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2s", "10s"})
    void eachLineOfATraceCountsAsOneEvent(String duration) throws IOException {
        orrery("run", scenario(duration, "1s"), "--trace", "--out", folder.toString());
        Path run = folder.resolve("failover/0x1");
        int withoutHeaderAndEnd = Files.readAllLines(run.resolve("trace.jsonl")).size() - 2;

        assertEquals(
                withoutHeaderAndEnd,
                json("diff", run.toString(), run.toString(), "--json")
                        .path("same")
                        .asInt());
    }

    @Test
    void traceWithoutItsEndIsNotComparedAsAWholeTrace() throws IOException {
        String scenario = scenario("3s", "1s");
        orrery("run", scenario, "--trace", "--out", folder.toString());
        Path run = folder.resolve("failover/0x1");
        Path trace = run.resolve("trace.jsonl");
        Files.write(trace, Files.readAllLines(trace).subList(0, 5000));

        assertEquals(0, orrery("diff", run.toString(), scenario).exitCode());
    }

    @Test
    void traceWithoutItsStartIsNotComparedAsAWholeTrace() throws IOException {
        String scenario = scenario("3s", "1s");
        orrery("run", scenario, "--trace", "--out", folder.toString());
        Path trace = folder.resolve("failover/0x1/trace.jsonl");
        List<String> lines = new ArrayList<>(Files.readAllLines(trace));
        lines.subList(1, 1001).clear();
        lines.add(1, "{\"i\":1000,\"t\":0,\"k\":\"note\",\"event\":\"trace-cut\",\"cause\":0}");
        Files.write(trace, lines);

        assertEquals(
                0,
                orrery("diff", folder.resolve("failover/0x1").toString(), scenario)
                        .exitCode());
    }

    @ParameterizedTest
    @CsvSource({"jepsen-edn,1", "elle-json,2", "porcupine-json,1", "porcupine-json,3", "jepsen-log,1", "jepsen-log,4"})
    void busyHistoryPassesInEveryFormatWithoutASearch(String format, String seed) throws IOException {
        String run = folder.resolve("failover/0x" + seed).toString();
        String file = folder.resolve("history").toString();
        String busy = FAILOVER.formatted("7s", "1s").replace("100/s", "400/s, keys: 2");
        Files.writeString(folder.resolve("busy.yaml"), busy);
        orrery("run", folder.resolve("busy.yaml").toString(), "--seed", seed, "--out", folder.toString());
        orrery("export", run, "--to", format, "--key", "0", "-o", file);

        assertEquals(0, orrery("check", file, "--budget", "1").exitCode());
        assertEquals(3, orrery("check", file, "--budget", "1", "--blind").exitCode());
    }

    @Test
    void falsePlacesDoNotHideAViolation() throws IOException {
        Path file = Files.writeString(folder.resolve("stale.json"), """
                [{"ClientId":0,"Input":{"f":"write","value":1},"Call":0,"Output":{},"Return":1,"Place":2},
                {"ClientId":1,"Input":{"f":"read"},"Call":2,"Output":{"value":null},"Return":3,"Place":1}]
                """);

        assertEquals(1, orrery("check", file.toString()).exitCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "report"})
    void largeFileOfAnUnknownFormatIsRejectedByItsStart(String command) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write("INFO worker-1 finished the job\n".repeat(400_000).getBytes(StandardCharsets.UTF_8));
        }
        // A reader that reaches the end of this file fails with another error.
        Path file = Files.write(folder.resolve("app.gz"), Arrays.copyOf(bytes.toByteArray(), bytes.size() - 100));

        Outcome outcome = orrery(command, file.toString());

        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("porcupine-json"), outcome.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"100000/s", "100000/s, clients: 10000"})
    void billionsOfRequestsAreRejected(String rate) throws IOException {
        Path file = Files.writeString(
                folder.resolve("large.yaml"),
                FAILOVER.formatted("720h", "1s").replace("100/s", rate + ", timeout: 1s"));
        Outcome run = orrery("run", file.toString(), "--out", folder.toString());

        assertEquals(2, run.exitCode());
        assertTrue(run.err().contains("25,920,000,000"), run.err());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the quoting is for a POSIX shell")
    void repeatedCommandKeepsAnOptionInFront() {
        assertEquals("orrery balance --nodes 'a b'", Reproduction.repeating(List.of("balance", "--nodes", "a b")));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the quoting is for a POSIX shell")
    void printedCommandKeepsAnUnusualPathAsAnOperand() {
        assertEquals("orrery run ./-x.yaml", Reproduction.anywhere(List.of("run", "-x.yaml")));
        assertEquals("orrery run $'a\\u001b\\'.yaml'", Reproduction.anywhere(List.of("run", "a\u001b'.yaml")));
    }
}
