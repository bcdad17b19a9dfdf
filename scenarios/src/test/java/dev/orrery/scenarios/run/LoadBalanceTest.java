package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.compare.ComparisonState;
import dev.orrery.scenarios.compare.PairedRuns;
import dev.orrery.scenarios.compare.Variant;
import dev.orrery.scenarios.compare.VariantResult;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.Progress;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LoadBalance.Load;
import dev.orrery.sim.exhibit.LoadBalance.Peak;
import dev.orrery.sim.exhibit.LoadBalance.Server;
import dev.orrery.sim.exhibit.Ring;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.Seed;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The balance metrics of runs with seed 1. */
final class LoadBalanceTest {
    private static final String LIMITS =
            "thresholds: {balance.ownership: \"< 1.6x\", balance.keys: \"< 1.6\", balance.requests: \"< 1.6x\"}";

    private static String dynamo(int vnodes, String more) {
        return """
                name: ring
                system: {name: dynamo-kv, nodes: 12, options: {replicas: 1, read-quorum: 1, write-quorum: 1, vnodes: %d}}
                duration: 2s
                workload: {name: mv-register, clients: 8, rate: 400/s, keys: {count: 10000}, mix: {write: 1}}
                %s
                """.formatted(vnodes, more);
    }

    private static String files(int vnodes, String more) {
        return """
                name: blocks
                system: {name: ring-fs, nodes: 11, options: {copies: 1, write-quorum: 1, vnodes: %d}}
                duration: 8s
                workload: {name: files, clients: 8, rate: 300/s}
                %s
                """.formatted(vnodes, more);
    }

    private static Subject subject(String text) {
        ScenarioReader.Reading reading = ScenarioReader.read("ring", text);
        Scenario scenario = Objects.requireNonNull(reading.scenario(), reading.problems()::toString);
        return Subject.of(scenario, text);
    }

    private static FinishedRun run(String text) {
        return Runs.run(subject(text), new Seed(1), RunOptions.DEFAULT);
    }

    private static LoadBalance balance(String text) {
        return Objects.requireNonNull(run(text).result().balance());
    }

    /** Runs as a sweep does, without reports. */
    private static List<Verdict> verdicts(String text) {
        return Runs.run(subject(text), new Seed(1), RunOptions.LEAN).result().thresholds().stream()
                .map(Threshold::verdict)
                .toList();
    }

    @Test
    void ratiosAreRelativeToTheFairShareByWeight() {
        LoadBalance balance = new LoadBalance(
                "keys",
                List.of(
                        new Server("light", 1, true, 250_000_000, 40, 100, 100),
                        new Server("heavy", 3, true, 750_000_000, 60, 330, 300),
                        new Server("brief", 1, false, 0, 0, 9, 3)),
                List.of(
                        new LoadBalance.Change("+a", 200, 50, 40, false),
                        new LoadBalance.Change("-b", 100, 10, 10, false)));
        assertEquals(
                new BigDecimal("1.00"),
                balance.peak(Load.OWNERSHIP).orElseThrow().ratio());
        assertEquals(
                new Peak("light", new BigDecimal("1.60")),
                balance.peak(Load.KEYS).orElseThrow());
        assertEquals(
                new Peak("heavy", new BigDecimal("1.10")),
                balance.peak(Load.REQUESTS).orElseThrow());
        assertEquals(new BigDecimal("35.00"), balance.movedPercent());
    }

    @Test
    void keysOfEachServerAreTheWrittenKeysThatTheRingGivesIt() {
        FinishedRun run = run(dynamo(1, "").replace("400/s", "100/s"));
        Ring ring = Objects.requireNonNull(run.result().ring());
        Map<String, Long> expected = new TreeMap<>();
        run.history().operations().stream()
                .filter(operation -> operation.f().equals("write") && operation.outcome() == Operation.Outcome.OK)
                .map(operation -> String.valueOf(operation.key()))
                .distinct()
                .forEach(key -> expected.merge(owner(ring, key), 1L, Long::sum));
        Map<String, Long> counted = new TreeMap<>();
        Objects.requireNonNull(run.result().balance()).servers().stream()
                .filter(server -> server.keys() > 0)
                .forEach(server -> counted.put(server.name(), server.keys()));
        assertEquals(expected, counted);
    }

    private static String owner(Ring ring, String key) {
        long position = Objects.requireNonNull(ring.keys().get(key));
        return ring.versions().get(0).parts().stream()
                .filter(part -> position < part.end())
                .findFirst()
                .orElseThrow()
                .owners()
                .get(0);
    }

    @Test
    void oneVirtualNodeMissesTheThresholdsThatManyMeet() {
        assertEquals(List.of(Verdict.FAIL, Verdict.FAIL, Verdict.FAIL), verdicts(dynamo(1, LIMITS)));
        assertEquals(List.of(Verdict.PASS, Verdict.PASS, Verdict.PASS), verdicts(dynamo(160, LIMITS)));
    }

    @Test
    void blockServersHaveTheSameMetrics() {
        assertEquals(List.of(Verdict.FAIL, Verdict.FAIL, Verdict.FAIL), verdicts(files(1, LIMITS)));
        assertEquals(List.of(Verdict.PASS, Verdict.PASS, Verdict.PASS), verdicts(files(160, LIMITS)));
    }

    @Test
    void unevenRingPassesItsCheckWhichSaysThatItIsUneven() {
        RunResult uneven =
                run(dynamo(1, "").replace("10000}, mix: {write: 1}", "100}")).result();
        assertEquals(Verdict.PASS, uneven.outcome().verdict());
        assertTrue(evidence(uneven).contains("correct but uneven"), evidence(uneven));
        assertTrue(evidence(run(dynamo(160, "")).result()).contains("as even as expected"));
    }

    private static String evidence(RunResult result) {
        return result.checks().stream()
                .filter(check -> check.name().equals("balanced-ring"))
                .findFirst()
                .orElseThrow()
                .message();
    }

    @Test
    void onlyAMembershipChangeMovesKeys() {
        String limit = "thresholds: {moved-keys: \"< 1%\"}\n";
        String join = "faults: [{add-node: {}, at: 1s}]";
        assertEquals(List.of(Verdict.INCONCLUSIVE), verdicts(dynamo(160, limit)));
        assertEquals(List.of(Verdict.FAIL), verdicts(dynamo(160, limit + join)));
        assertEquals(List.of(Verdict.INCONCLUSIVE), verdicts(files(160, limit)));
        assertEquals(List.of(Verdict.FAIL), verdicts(files(160, limit + join)));
    }

    @Test
    void newServerOwnsExactlyTheKeysThatMoved() {
        // The writes end before n13 joins. Its keys come from n1, which is the first server to adopt the new ring.
        LoadBalance balance = balance(dynamo(1, "faults: [{add-node: {}, at: 1500ms}]")
                .replace("rate: 400/s", "stages: [{rate: 400/s, for: 1s}, {rate: 1/h, for: 1s}]"));
        long owned = balance.servers().get(12).keys();
        assertTrue(owned > 0);
        assertEquals(owned, balance.changes().get(0).moved());
    }

    @Test
    void serverThatJoinsHalfwayHasHalfTheFairShareOfRequests() {
        List<Server> servers =
                balance(dynamo(160, "faults: [{add-node: {}, at: 1s}]")).servers();
        // A thirteenth of the second half, against a twelfth of the first half and a thirteenth of the second.
        assertEquals(
                0.48, (double) servers.get(12).fairRequests() / servers.get(0).fairRequests(), 0.04);
    }

    @Test
    void thresholdOnASystemWithoutARingIsInconclusive() {
        RunResult result = run("""
                name: no-ring
                system: {name: raft-kv, nodes: 3}
                duration: 1s
                workload: {name: register}
                thresholds: {balance.keys: "< 2x", moved-keys: "< 10%"}
                """).result();
        assertNull(result.balance());
        assertEquals(Verdict.INCONCLUSIVE, result.outcome().verdict());
        assertEquals(
                Collections.nCopies(2, "needs a system with a hash ring, such as dynamo-kv"),
                result.thresholds().stream().map(Threshold::value).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"< 125%\"", "\"< 1,25\"", "{limit: \"< 2x\", from: 1s}"})
    void invalidLimitIsRejectedWithAnExample(String limit) {
        ScenarioReader.Reading reading =
                ScenarioReader.read("ring", dynamo(1, "thresholds: {balance.keys: " + limit + "}"));
        assertNull(reading.scenario());
        assertTrue(reading.problems().toString().contains("1.25x"), reading.problems()::toString);
    }

    @Test
    void comparisonFindsOneVirtualNodeWorse() {
        List<Variant> variants = List.of(
                new Variant("many", subject(dynamo(160, "").replace("2s", "500ms"))),
                new Variant("one", subject(dynamo(1, "").replace("2s", "500ms"))));
        VariantResult result = PairedRuns.compare(
                        new ComparisonState(variants, SeedRange.parse("12")),
                        1,
                        Long.MAX_VALUE,
                        Progress.NONE,
                        () -> {})
                .results()
                .get(0);
        assertEquals(
                List.of("balance.ownership", "balance.keys", "balance.requests"),
                result.differences().stream()
                        .filter(row -> row.words().equals("worse"))
                        .map(difference -> difference.measure().name())
                        .filter(name -> name.startsWith("balance"))
                        .toList());
    }
}
