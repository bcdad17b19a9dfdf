package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.nodes.SimulatedCachesTest.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Predictions against measurements behind nginx 1.22.1 and HAProxy 2.6.12, and against an independent simulator. */
@Tag("long")
@Tag("reports")
final class PredictionAccuracyTest {
    private static final Path MEASURED = Path.of("src/test/resources/dev/orrery/scenarios/nodes/measured");
    private static final List<String> CONDITIONS = List.of("baseline", "slow server", "dead server", "extra server");
    private static final List<String> POLICIES = List.of("round-robin", "least-connections", "two-choices");

    @TempDir
    private Path directory;

    @Test
    void atLeast43Of48MeasurementsAreWithinAQuarter() throws IOException {
        List<String> hits = new ArrayList<>();
        for (String pool : List.of("busy", "idle", "maxconn", "uneven")) {
            JsonNode simulation = measured(pool, "--quiet");
            assertEquals(0, simulation.get("brokenAssumptions").size(), pool);
            for (String line : Files.readAllLines(MEASURED.resolve("measured.csv"))) {
                String[] cells = line.split(",", -1);
                if (cells[0].equals(pool)) {
                    JsonNode row = row(simulation, cells[1], cells[2]);

                    if (isNear(row, 50, 1e6 * Long.parseLong(cells[3]))
                            && isNear(row, 99, 1e6 * Long.parseLong(cells[4]))) {
                        hits.add(line);
                    }
                }
            }
        }
        assertTrue(hits.size() >= 43, hits.size() + ": " + hits);
    }

    @ParameterizedTest
    @CsvSource({"busy, --workers=2, false, yes", "maxconn, --quiet, false, yes", "idle, --quiet, true, no"})
    void boundAndOverloadFollowTheEvidence(String pool, String option, boolean isBound, String overload)
            throws IOException {
        JsonNode row = row(measured(pool, option), "dead server", "round-robin");
        assertEquals(
                List.of(isBound, overload),
                List.of(row.get("lowerBound").asBoolean(), row.get("overload").asString()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void predictionsForAGeneratedPoolComeTrue(long seed) throws IOException {
        ReferencePool pool = ReferencePool.of(seed);
        JsonNode simulation = simulate(pool.configuration(), pool.log(), "--quiet");
        assertEquals(0, simulation.get("brokenAssumptions").size(), pool + " " + simulation.get("findings"));
        JsonNode advice = simulation.get("recommendedPolicy");
        List<JsonNode> misses = new ArrayList<>();
        for (String condition : CONDITIONS) {
            double advised = advice.isNull() ? 0 : pool.latency(condition, advice.asString(), 0, 0.99);
            for (String policy : POLICIES) {
                JsonNode row = row(simulation, condition, policy);
                double p99 = pool.latency(condition, policy, 0, 0.99);
                assertTrue(advised <= 1.25 * p99, pool + " " + row);
                if (!covers(row, 50, pool.latency(condition, policy, 0, 0.5)) || !covers(row, 99, p99)) {
                    misses.add(row);
                }
            }
        }
        assertTrue(misses.size() <= 1, pool + " " + misses);
    }

    @Test
    void headroomIsTheTrueCapacityWithSeed10() throws IOException {
        ReferencePool pool = ReferencePool.of(10);
        JsonNode simulation = simulate(pool.configuration(), pool.log(), "--quiet");
        double perServer = pool.workers().get(0) / pool.service() / pool.rate();
        assertEquals(4 * perServer, simulation.get("headroom").asDouble(), 0.07);
        assertEquals(3 * perServer, simulation.get("headroomWithOneDead").asDouble(), 0.07);
    }

    @ParameterizedTest
    @CsvSource({"100, true", "300, false"})
    void fitFailsIfTheSecondHalfIsDifferent(int laterMillis, boolean fits) throws IOException {
        List<String> log = new ArrayList<>(List.of("start_ms,duration_ms,url"));
        log.addAll(BalanceRun.lines(100, i -> 999 * i + "," + (i < 50 ? 100 : laterMillis) + ",/"));
        JsonNode simulation = simulate("upstream u { server a:1; server b:1; }", log, "--quiet");
        assertEquals(
                List.of(fits, fits),
                List.of(simulation.at("/fit/latencyFits").asBoolean(), simulation.hasNonNull("recommendedPolicy")));
    }

    @ParameterizedTest
    @CsvSource({
        "cache, keys-can-move",
        "database, independent-servers",
        "incident, steady-servers",
        "closed, open-arrivals"
    })
    void brokenAssumptionReplacesTheAdvice(String pool, String assumption) throws IOException {
        JsonNode simulation = measured(pool, "--quiet");
        assertEquals(
                "[\"" + assumption + "\"]", simulation.get("brokenAssumptions").toString());
        assertTrue(simulation.get("recommendedPolicy").isNull());
    }

    @ParameterizedTest
    @CsvSource({
        "ramp, --quiet, headroom, 1.2",
        "ramp, --quiet, headroomWithOneDead, 0.8",
        "incident, --until=17:17:52, headroom, 2.3",
        "backup, --quiet, headroomWithOneDead, 1.7",
        "unchecked, --workers=4, headroomWithOneDead, 0"
    })
    void headroomIsWithin15PercentOfTheTruth(String pool, String option, String field, double truth)
            throws IOException {
        assertEquals(truth, measured(pool, option).get(field).doubleValue(), 0.15 * truth);
    }

    private static boolean isNear(JsonNode row, int percentile, double nanos) {
        return Math.abs(row.get("p" + percentile + "Nanos").asLong() - nanos) <= nanos / 4;
    }

    private static boolean covers(JsonNode row, int percentile, double nanos) {
        return isNear(row, percentile, nanos)
                || (row.get("p" + percentile + "LowNanos").asLong() <= nanos
                        && nanos <= row.get("p" + percentile + "HighNanos").asLong());
    }

    private JsonNode measured(String pool, String option) throws IOException {
        Path files = pool.equals("uneven") ? Path.of("../examples/load-balance") : MEASURED;
        try (InputStream log = new GZIPInputStream(Files.newInputStream(files.resolve(pool + ".log.gz")))) {
            return simulate(
                    Files.readString(files.resolve(pool + ".conf")),
                    new String(log.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .toList(),
                    option);
        }
    }

    private JsonNode simulate(String configuration, List<String> log, String option) throws IOException {
        return new BalanceRun(directory, configuration, log)
                .json("--simulate", option)
                .get("simulation");
    }
}
