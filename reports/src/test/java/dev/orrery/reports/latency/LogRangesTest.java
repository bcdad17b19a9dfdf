package dev.orrery.reports.latency;

import static dev.orrery.reports.latency.LogAnalysisTest.analysis;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.random.RandomStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A log's figures really occurred, and their ranges contain the values that the whole log has. */
final class LogRangesTest {
    private static final String HEADER = "start_ms,latency_ms,status\n";
    private static final String[] LIMITS = {
        "p50<1s", "p90<1s", "p99<1s", "max<1s", "mean<1s", "failed<1%", "answered>1%"
    };

    static IntStream seeds() {
        return IntStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void percentileIsThatOfAllRequestsOrOfTheSuccesses(int seed) throws IOException {
        RandomStream random = new RandomStream(seed);
        List<Long> all = new ArrayList<>();
        List<Long> successes = new ArrayList<>();
        StringBuilder log = new StringBuilder(HEADER);
        long failureMillis = random.between(1, 2_000);
        for (int i = 0; i < 200; i++) {
            boolean succeeds = random.below(20) >= seed;
            long millis = random.between(1, succeeds ? 1_000 : failureMillis);
            all.add(millis);
            successes.addAll(succeeds ? List.of(millis) : List.of());
            log.append(i + "," + millis + (succeeds ? ",200\n" : ",500\n"));
        }

        LatencyFigures found =
                Objects.requireNonNull(analysis(log.toString()).total.latency());

        assertEquals(
                List.of(
                        Math.max(percentile(all, 50), percentile(successes, 50)),
                        Math.max(percentile(all, 99), percentile(successes, 99))),
                List.of(found.p50() / 1_000_000, found.p99() / 1_000_000));
    }

    private static long percentile(List<Long> values, int percent) {
        return values.stream().sorted().toList().get(Math.ceilDiv(percent * values.size(), 100) - 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void rangeContainsTheValueOfTheLogWithoutUnreadableLinesAndTimeouts(int seed) throws IOException {
        RandomStream random = new RandomStream(seed);
        StringBuilder whole = new StringBuilder(HEADER);
        StringBuilder damaged = new StringBuilder(HEADER);
        for (int i = 0; i < 500; i++) {
            boolean isCutShort = i > 50 && random.below(200) < seed % 4;
            boolean isUnreadable = i > 50 && random.below(200) < seed / 4;
            String row = i + "," + random.between(1, isUnreadable ? 5_000 : 900)
                    + (random.below(10) == 0 ? ",500\n" : ",200\n");
            whole.append(isCutShort ? i + "," + random.between(950, 9_000) + ",504\n" : row);
            damaged.append(isCutShort ? i + ",950,499\n" : isUnreadable ? "unreadable\n" : row);
        }
        LogValues truth = new LogValues(analysis(whole.toString(), LIMITS));
        LogValues seen = new LogValues(analysis(damaged.toString(), LIMITS));

        for (String limit : LIMITS) {
            var metric = LogThresholds.parse(limit).metric();
            Measured range = seen.of(metric).orElseThrow();
            assertEquals(range, range.including(truth.of(metric).orElseThrow().value(), "outside"), limit);
        }
    }

    @Test
    void quickRejectionsDoNotHideTimeouts() throws IOException {
        String log = HEADER + "0,1,503\n".repeat(1000) + "1,10,200\n".repeat(100) + "2,1000,499\n".repeat(5);

        assertEquals(
                Verdict.INCONCLUSIVE, LogReport.of(analysis(log, "p99<100ms")).verdict());
    }

    @ParameterizedTest
    @CsvSource({
        "Connection refused, PASS",
        "Read timed out, INCONCLUSIVE",
        "net::ERR_TIMED_OUT, INCONCLUSIVE",
        "'', INCONCLUSIVE"
    })
    void loggedErrorOutranksAGuessFromTheDuration(String message, Verdict verdict) throws IOException {
        String log = IntStream.range(0, 50)
                .mapToObj(i -> 1_790_000_000_000L
                        + i
                        + (i == 9 ? ",230,a,Non HTTP response code," + message + ",false\n" : ",10,a,200,OK,true\n"))
                .collect(Collectors.joining("", "timeStamp,elapsed,label,responseCode,responseMessage,success\n", ""));

        assertEquals(verdict, LogReport.of(analysis(log, "p99<1s")).verdict());
    }
}
