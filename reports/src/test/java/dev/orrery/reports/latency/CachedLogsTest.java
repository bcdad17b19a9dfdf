package dev.orrery.reports.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.log.RequestKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Generated logs of six servers behind a cache. An odd seed gives a day with a quiet night, and an even seed a steady hour. */
@Tag("slow")
@Tag("seeds")
final class CachedLogsTest {
    private static final int LOGS = Boolean.getBoolean("orrery.allSeeds") ? 100 : 20;

    enum Change {
        LATENCY,
        TAIL,
        ERRORS,
        HIT_RATE,
        TRAFFIC
    }

    /** A log with changes between two seconds. The hits have their own random numbers, so that they change no other request. */
    private record Shop(int seed, boolean hasCache, List<Change> changes, double from, double until) {
        Shop(int seed, boolean hasCache) {
            this(seed, hasCache, List.of(), 0, 0);
        }

        static Shop planted(int seed, boolean hasCache, Change change) {
            Random random = new Random(31L * seed + change.name().length());
            double seconds = new Shop(seed, hasCache).seconds();
            double from = seconds * (0.3 + 0.3 * random.nextDouble());
            return new Shop(seed, hasCache, List.of(change), from, from + seconds * (0.08 + 0.1 * random.nextDouble()));
        }

        double seconds() {
            return seed % 2 == 0 ? 3600 : 86_400;
        }

        private boolean has(Change change, double at) {
            return changes.contains(change) && at >= from && at < until;
        }

        LogAnalysis analysis() throws IOException {
            Random random = new Random(seed);
            Random cache = new Random(-1L - seed);
            StringBuilder rows = new StringBuilder("start_ms,latency_ms,status,label,server\n0,40,200,cart,s0\n");
            for (double at = 0; at < seconds(); at -= seconds() / 20_000 * Math.log(random.nextDouble())) {
                double daylight = seed % 2 == 0 ? 1 : Math.pow(Math.sin(Math.PI * at / seconds()), 4);
                if (random.nextDouble() < (0.2 + 0.8 * daylight) * (has(Change.TRAFFIC, at) ? 0.3 : 1)) {
                    rows.append(forwarded(at, random));
                    double hitsPerMiss = has(Change.HIT_RATE, at) ? 0.1 : 0.3 + 0.6 * daylight;
                    rows.append(
                            hasCache && cache.nextDouble() < hitsPerMiss
                                    ? (long) (1000 * at) + ",0,200,product,-\n"
                                    : "");
                }
            }
            return LogAnalysisTest.analysis(rows.toString());
        }

        private String forwarded(double at, Random random) {
            int endpoint = Math.min(30, (int) Math.pow(random.nextDouble(), -1.2) - 1);
            double millis = (180 - 20 * (endpoint % 8)) * Math.exp(0.5 * random.nextGaussian());
            millis *= has(Change.LATENCY, at) ? 4 : 1;
            millis += random.nextInt(12) == 0 && has(Change.TAIL, at) ? 2000 : 0;
            int status = random.nextInt(has(Change.ERRORS, at) ? 10 : 500) == 0 ? 500 : 200;
            return (long) (1000 * at) + "," + (long) millis + "," + status + ","
                    + (endpoint == 0 ? "product" : "e" + endpoint) + ",s" + random.nextInt(6) + "\n";
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void healthyLogsAndEqualPairsRarelyHaveAFinding(boolean hasCache) throws IOException {
        List<String> within = new ArrayList<>();
        List<String> between = new ArrayList<>();
        for (int seed = 0; seed < LOGS; seed++) {
            LogAnalysis log = new Shop(seed, hasCache).analysis();
            if (!log.incidents.isEmpty() || !new LogFindings(log).bands().isEmpty()) {
                within.add(seed + " " + new LogFindings(log).all());
            }
            new LogComparison(log, new Shop(seed + 1000, hasCache).analysis())
                    .changes().stream().limit(1).map(LogComparison.Change::text).forEach(between::add);
        }
        assertTrue(within.size() <= LOGS / 50, within::toString);
        assertTrue(between.size() <= LOGS / 50, between::toString);
    }

    @ParameterizedTest
    @EnumSource(Change.class)
    void plantedChangeIsFoundWithItsPeriod(Change change) throws IOException {
        for (int seed = 0; seed < 8; seed++) {
            Shop shop = Shop.planted(seed, true, change);
            LogFindings findings = new LogFindings(shop.analysis());
            String message = shop + " " + findings.all();

            assertFalse(findings.bands().isEmpty(), message);
            assertEquals(shop.from, findings.bands().get(0).from() / 1e9, shop.seconds() / 30, message);
            assertEquals(shop.until, findings.bands().get(0).until() / 1e9, shop.seconds() / 30, message);
        }
    }

    @ParameterizedTest
    @EnumSource(Change.class)
    void changeOfAWholeLogIsFoundInAComparison(Change change) throws IOException {
        LogAnalysis changed = new Shop(2, true, List.of(change), 0, 3600).analysis();

        assertFalse(new LogComparison(new Shop(0, true).analysis(), changed)
                .changes()
                .isEmpty());
    }

    @ParameterizedTest
    @EnumSource(names = {"LATENCY", "TAIL", "ERRORS"})
    void hitsChangeNoIncident(Change change) throws IOException {
        for (int seed = 0; seed < 4; seed++) {
            assertEquals(
                    incidents(Shop.planted(seed, false, change)),
                    incidents(Shop.planted(seed, true, change)),
                    "seed " + seed);
        }
    }

    private static List<List<?>> incidents(Shop shop) throws IOException {
        return shop.analysis().incidents.stream()
                .<List<?>>map(each -> List.of(
                        each.symptom(),
                        each.block().from(),
                        each.block().until(),
                        each.affected(),
                        each.usual().mean()))
                .toList();
    }

    /** A log of an hour has 2 requests per second, and 10 between two seconds. */
    @ParameterizedTest
    @CsvSource({"0, 2400, 1", "1200, 2400, 0", "2400, 3600, 0"})
    void onlyAFallBelowAllEarlierTrafficCountsAtTheEnd(int from, int until, int dips) throws IOException {
        StringBuilder rows = new StringBuilder("start_s,latency_ms\n");
        IntStream.range(0, 3600)
                .forEach(second -> rows.append((second + ",5\n").repeat(second >= from && second < until ? 10 : 2)));

        assertEquals(dips, LogAnalysisTest.analysis(rows.toString()).trafficDips.size());
    }

    @Test
    void eachLineHasOneKind() throws IOException {
        LogAnalysis log = LogAnalysisTest.analysis("""
                start_ms,latency_ms,status,server
                1,5,200,a
                2,5,503,a
                3,0,200,-
                4,0,403,-
                5,0,499,-
                6,0,503,-
                7,9000,101,a
                """);

        assertEquals(
                Map.of(
                        RequestKind.SERVED,
                        2L,
                        RequestKind.ANSWERED_BY_PROXY,
                        3L,
                        RequestKind.REJECTED,
                        1L,
                        RequestKind.CONNECTION,
                        1L),
                log.kinds);
    }

    @Test
    void replacedServersAreNoFinding() throws IOException {
        assertTrue(gapWith(second -> second >= 300).isEmpty());
    }

    @Test
    void serverThatLeavesWithoutASuccessorIsAFinding() throws IOException {
        assertEquals(List.of("old"), gapWith(second -> false));
    }

    /** The server old leaves after half of the log. */
    private static List<String> gapWith(IntPredicate hasSuccessor) throws IOException {
        StringBuilder rows = new StringBuilder("start_s,latency_ms,server\n");
        IntStream.range(0, 600)
                .forEach(second -> rows.append(second + ",5,steady\n")
                        .append(second < 300 ? second + ",5,old\n" : "")
                        .append(hasSuccessor.test(second) ? second + ",5,new\n" : ""));
        LogAnalysis log = LogAnalysisTest.analysis(rows.toString());
        return ServerGap.largest(log.symptoms, log.windows.size()).stream()
                .map(gap -> gap.server().name())
                .toList();
    }
}
