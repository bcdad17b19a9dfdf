package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static dev.orrery.scenarios.nodes.ReferenceCaches.hitRate;
import static dev.orrery.scenarios.nodes.ReferenceCaches.meanNanos;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.nodes.ReferenceCaches.Pool;
import dev.orrery.scenarios.nodes.ReferenceCaches.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests of {@code balance --simulate --cache-size} against an independent simulator. */
@Tag("slow")
final class SimulatedCachesTest {
    private static final ReferenceCaches SMALL = new ReferenceCaches(1, 30, 2_400);
    private static final Pool HASHED = Pool.of(true, 3);
    private static final Pool IN_TURN = Pool.of(false, 3);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void eachChangeHasItsTrueHitRateLatencyAndOriginLoad(long seed, boolean hashes) throws IOException {
        ReferenceCaches caches = new ReferenceCaches(seed, 30, 2_400);
        Pool pool = Pool.of(hashes, 3);
        Pool other = Pool.of(!hashes, 3);
        Pool planned = Pool.of(true, 5);
        JsonNode simulation = simulate(caches, pool, then(planned));
        String own = policy(pool);
        String busiest = row(simulation, "baseline", own).get("busiest").asString();
        List<Response> usual = caches.run(pool, pool, 0);

        assertComesTrue(row(simulation, "baseline", own), usual, usual, 1_200);
        assertComesTrue(row(simulation, "baseline", policy(other)), caches.run(other, other, 0), usual, 1_200);
        assertComesTrue(
                row(simulation, "dead server", own), caches.run(pool, pool.without(busiest), 1_500), usual, 1_500);
        assertComesTrue(
                row(simulation, "extra server", own), caches.run(pool, Pool.of(hashes, 4), 1_200), usual, 1_200);
        assertComesTrue(row(simulation, "planned change", "hash"), caches.run(pool, planned, 1_200), usual, 1_200);
    }

    private static void assertComesTrue(JsonNode row, List<Response> run, List<Response> usual, int change) {
        List<Response> after = run.subList(change, run.size());
        double origin = (1 - hitRate(after)) / (1 - hitRate(usual.subList(change, run.size())));
        double mean = meanNanos(run.subList(1_200, run.size()));

        assertEquals(hitRate(after), row.get("hitRate").asDouble(), 0.02, row.toString());
        assertEquals(origin, row.get("originLoad").asDouble(), 0.1 * origin, row.toString());
        assertEquals(mean, row.get("meanNanos").asDouble(), 0.15 * mean, row.toString());
    }

    /** With that setting, the real HAProxy that wrote the example had a hit rate of 63.9% and a mean latency of 96 ms. */
    @Test
    void boundedLoadOfTheExampleHasItsMeasuredCost() {
        String example = "../examples/load-balance/caches";
        Outcome outcome = orrery(
                "balance",
                "-n=@" + example + ".cfg",
                "-k=" + example + ".log.gz",
                "--then=@" + example + "-bounded.cfg",
                "--simulate",
                "--cache-size=100",
                "--no-charts",
                "--json",
                "--out=" + directory);
        JsonNode planned =
                row(new JsonMapper().readTree(outcome.out()).get("simulation"), "planned change", "bounded hash");

        assertEquals(0.639, planned.get("hitRate").asDouble(), 0.03);
        assertEquals(96e6, planned.get("meanNanos").asDouble(), 24e6);
    }

    @Test
    void originLoadFallsAsTheOtherCachesRefillWithSeed1() throws IOException {
        JsonNode simulation = simulate(SMALL, HASHED, "--quiet");
        String busiest = row(simulation, "baseline", "hash").get("busiest").asString();
        JsonNode dead = row(simulation, "dead server", "hash");
        JsonNode first = dead.at("/originLoadOverTime/0");
        List<Response> usual = SMALL.run(HASHED, HASHED, 0);
        List<Response> failed = SMALL.run(HASHED, HASHED.without(busiest), 1_500);
        double until = usual.get(1_500).start() + first.get("nanos").asDouble() / 1e9;
        int end = (int) usual.stream().filter(each -> each.start() < until).count();
        double truth = (1 - hitRate(failed.subList(1_500, end))) / (1 - hitRate(usual.subList(1_500, end)));

        assertEquals(truth, first.get("originLoad").asDouble(), 0.15 * truth);
        assertTrue(first.get("originLoad").asDouble() > dead.get("originLoad").asDouble(), dead.toString());
    }

    /** The simulated requests alone would fill less than half of these caches. */
    @Test
    void earlierRequestsWarmLargeCachesWithSeed3() throws IOException {
        ReferenceCaches large = new ReferenceCaches(3, 2_000, 60_000);
        JsonNode hashed = row(simulate(large, IN_TURN, "--quiet"), "baseline", "hash");

        assertEquals(
                hitRate(large.run(HASHED, HASHED, 0)), hashed.get("hitRate").asDouble(), 0.03);
        assertEquals(0, hashed.get("coldMisses").asDouble());
    }

    @Test
    void cachesThatTheLogDoesNotFillGetNoAdviceWithSeed1() throws IOException {
        JsonNode simulation = simulate(new ReferenceCaches(1, 5_000, 400), IN_TURN, "--quiet");

        assertEquals("[\"full-caches\"]", simulation.get("brokenAssumptions").toString());
        assertTrue(simulation.get("recommendedPolicy").isNull());
        assertTrue(
                row(simulation, "dead server", "round-robin").get("originLoad").isNull());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void adviceIsThePolicyWithMoreHitsWithSeed1(boolean hashes) throws IOException {
        assertEquals(
                "hash",
                simulate(SMALL, Pool.of(hashes, 3), "--quiet")
                        .get("recommendedPolicy")
                        .asString());
    }

    @ParameterizedTest
    @CsvSource({"40%, --quiet, 0", "90%, --quiet, 1", "40%, --service-time=1ms, 3"})
    void boundedLoadHasAVerdictOnItsHitRateIfTheModelFitsWithSeed1(String limit, String option, int exitCode)
            throws IOException {
        String bounded =
                "backend u~balance uri~hash-type consistent~hash-balance-factor 120~server a x:1~server b x:2~server c x:3";

        assertEquals(
                exitCode,
                new BalanceRun(directory, bounded, withoutServers(SMALL.log(HASHED)))
                        .outcome("--simulate", "--cache-size=30", "--threshold=hit-rate>=" + limit, option)
                        .exitCode());
    }

    @Test
    void writtenScenarioHasTheHitRateOfTheBaselineWithSeed1() throws IOException {
        double predicted = row(simulate(SMALL, HASHED, "--quiet"), "baseline", "hash")
                .get("hitRate")
                .asDouble();
        JsonNode servers = new JsonMapper()
                .readTree(orrery(
                                "run",
                                directory.resolve("report/scenario.yaml").toString(),
                                "--json",
                                "--out=" + directory.resolve("runs"))
                        .out())
                .at("/capacity/backends");

        assertEquals(
                predicted,
                servers.valueStream()
                                .mapToDouble(server -> server.get("hits").asInt())
                                .sum()
                        / 1_200,
                0.01);
    }

    @Test
    void algorithmOptionKeepsTheConfiguredBound() throws IOException {
        String bounded = "backend u~balance uri~hash-type consistent~hash-balance-factor 120~server a x:1~server b x:2";
        JsonNode report = new BalanceRun(
                        directory, bounded, withoutServers(SMALL.log(HASHED).subList(0, 50)))
                .json("--simulate", "--algorithm=haproxy");

        assertEquals("bounded hash", report.at("/simulation/results/0/policy").asString());
    }

    @Test
    void withoutLoggedServersTheLatencyOfHashingIsAnUpperBoundWithSeed1() throws IOException {
        JsonNode report = new BalanceRun(directory, IN_TURN.configuration(), withoutServers(SMALL.log(IN_TURN)))
                .json("--simulate", "--cache-size=30");
        JsonNode hashed = row(report.get("simulation"), "baseline", "hash");

        assertTrue(
                hashed.get("upperBound").asBoolean()
                        && hashed.get("meanHighNanos").asDouble() > meanNanos(SMALL.run(HASHED, HASHED, 0)),
                hashed.toString());
    }

    @Test
    void routeThatAlwaysHitsIsNoSlowPeriodWithSeed1() throws IOException {
        List<String> log = new ReferenceCaches(1, 100, 4_000)
                .log(IN_TURN).stream()
                        .map(line -> line.replaceFirst("/item/(\\d),", "/static/$1.js,"))
                        .toList();
        JsonNode report =
                new BalanceRun(directory, IN_TURN.configuration(), log).json("--simulate", "--cache-size=100");

        assertEquals(
                0,
                report.at("/simulation/brokenAssumptions").size(),
                report.at("/simulation/findings").toString());
    }

    @Test
    void modelIsTestedWithTheLoggedPolicyWithSeed1() throws IOException {
        assertTrue(simulate(SMALL, IN_TURN, "--algorithm=nginx")
                .at("/fit/latencyFits")
                .asBoolean());
    }

    private static List<String> withoutServers(List<String> log) {
        return log.stream()
                .map(line -> line.substring(0, line.lastIndexOf(',')))
                .toList();
    }

    private String then(Pool pool) throws IOException {
        return "--then=@" + Files.writeString(directory.resolve("then"), pool.configuration());
    }

    private JsonNode simulate(ReferenceCaches caches, Pool pool, String option) throws IOException {
        return new BalanceRun(directory, pool.configuration(), caches.log(pool))
                .json("--simulate", "--cache-size=" + caches.size(), option)
                .get("simulation");
    }

    private static String policy(Pool pool) {
        return pool.hashes() ? "hash" : "round-robin";
    }

    static JsonNode row(JsonNode simulation, String condition, String policy) {
        return simulation
                .get("results")
                .valueStream()
                .filter(row -> row.get("condition").asString().equals(condition)
                        && row.get("policy").asString().equals(policy))
                .findFirst()
                .orElseThrow();
    }
}
