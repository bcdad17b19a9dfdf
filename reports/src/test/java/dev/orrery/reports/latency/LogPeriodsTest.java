package dev.orrery.reports.latency;

import static dev.orrery.reports.latency.LogAnalysisTest.analysis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.plot.TimeFrame;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The log has a request in each second of ten minutes from 23:55, except for the fourth minute. */
final class LogPeriodsTest {
    private static final String LOG = log(IntStream.range(0, 600).filter(second -> second / 60 != 3));

    @ParameterizedTest
    @CsvSource({
        "90s, , 450",
        ", 90s, 90",
        "23:56, 23:57:30, 90",
        "23:59, 0:02, 180",
        "23:00, , 540",
        "20:00, 23:56, 60",
        "2026-03-05T00:04, , 60",
        "23:04Z, , 60"
    })
    void periodSelectsByStart(String from, String until, int requests) throws IOException {
        assertEquals(requests, analysis(period(from, until), LOG).total.requests());
    }

    @ParameterizedTest
    @CsvSource({"3m, PASS", "4m, FAIL"})
    void silenceAtTheEndOfAPeriodLowersItsThroughput(String until, String verdict) throws IOException {
        assertEquals(
                verdict,
                LogReport.of(analysis(period("2m", until), LOG, "throughput>0.9/s"))
                        .verdict()
                        .name());
    }

    @ParameterizedTest
    @CsvSource({"3m, 4m", "2m, 1m", "1h,"})
    void emptyPeriodIsRejected(String from, String until) {
        assertThrows(IllegalArgumentException.class, () -> analysis(period(from, until), LOG));
    }

    @ParameterizedTest
    @ValueSource(strings = {"90", "25:00", "noon", "9999-01-01T00:00"})
    void invalidLimitIsRejected(String from) {
        assertThrows(InvalidLineException.class, () -> analysis(period(from, null), LOG));
    }

    @Test
    void offsetInAnUnsortedLogIsRejected() {
        assertThrows(InvalidLineException.class, () -> analysis(period(null, "1m"), log(IntStream.of(500, 0))));
    }

    @Test
    void checksOutsideThePeriodDoNotCount() throws IOException {
        String log = "metric_name,timestamp_s,metric_value,check\nchecks,1,0,a\nhttp_req_duration,9,1,\nchecks,9,0,b";
        assertEquals(
                new RequestReader.Checks(1, 1, "b"),
                analysis(period("5s", null), log).sources.get(0).checks());
    }

    @Test
    void silenceIsMarked() throws IOException {
        assertEquals(
                List.of(List.of(180.0, 240.0)),
                new LogFindings(analysis(LOG))
                        .bands().stream()
                                .map(band -> List.of(band.from() / 1e9, band.until() / 1e9))
                                .toList());
    }

    @ParameterizedTest
    @CsvSource({"1m, 4m, 119.5, 180", "1m, 220s, 119.5, 160", "3m, 6m, 0, 60", "200s, 6m, 0, 40"})
    void silenceAtTheEdgeOfAPeriodIsMarked(String from, String until, double start, double end) throws IOException {
        assertEquals(
                List.of(List.of(start, end)),
                new LogFindings(analysis(period(from, until), LOG))
                        .bands().stream()
                                .map(band -> List.of(band.from() / 1e9, band.until() / 1e9))
                                .toList());
    }

    @Test
    void steadyLogHasNoSilenceInAnyPeriod() throws IOException {
        // The last request takes 500s.
        String log = log(IntStream.range(0, 600)) + "00000";
        for (int from = 0; from < 500; from += 37) {
            for (int length : List.of(61, 200, 2000)) {
                assertEquals(
                        List.of(),
                        analysis(period(from + "s", (from + length) + "s"), log).trafficDips,
                        from + "s for " + length + "s");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void limitBetweenTwoRequestsMakesNoSilence(int burst) throws IOException {
        String log = IntStream.range(0, 10_000)
                .mapToObj(i -> (1_790_000_000_001L + 100L * burst * (i / burst) / 3) + ",5")
                .collect(Collectors.joining("\n", "start_ms,latency_ms\n", ""));
        for (int seed = 0; seed < 10; seed++) {
            int from = 1 + new Random(seed).nextInt(3000);
            int until = from + 300_000 + 1 + seed * seed * seed;
            assertEquals(List.of(), analysis(period(from + "ms", until + "ms"), log).trafficDips, "seed " + seed);
        }
    }

    @Test
    void regularPausesAreNoSilence() throws IOException {
        assertEquals(
                List.of(), analysis(log(IntStream.range(0, 1200).filter(second -> second / 60 % 3 != 1))).trafficDips);
    }

    @Test
    void eachHourOfADaySelectsItsRequests() throws IOException {
        String day = log(IntStream.range(0, 48).map(half -> 300 + 1800 * half));
        for (int hour = 0; hour < 24; hour++) {
            assertEquals(
                    2, analysis(period(hour + ":00", hour + ":59"), day).total.requests(), "hour " + hour);
        }
    }

    @Test
    void timeThatOccursTwiceIsRejected() {
        assertThrows(InvalidLineException.class, () -> analysis(period("23:00", null), log(IntStream.of(0, 86_000))));
    }

    private static LogOptions period(@Nullable String from, @Nullable String until) {
        return new LogOptions(null, null, false, from, until);
    }

    private static String log(IntStream seconds) {
        return seconds.mapToObj(second ->
                        OffsetDateTime.parse("2026-03-04T23:55:00.001+01:00").plusSeconds(second) + ",5")
                .collect(Collectors.joining("\n", "start,latency_ms\n", ""));
    }

    /** The silence lasts from 180 s to 240 s, and one request before it takes a minute. */
    @ParameterizedTest
    @CsvSource({"179, stall", "170, no traffic"})
    void silenceIsAStallIfTheLastRequestWaitsThroughIt(int second, String kind) throws IOException {
        assertEquals(
                List.of(kind),
                new LogFindings(analysis(withSlowRequest(second)))
                        .bands().stream()
                                .filter(band -> band.until() > 230_000_000_000L)
                                .map(TimeFrame.Fault::name)
                                .toList());
    }

    @Test
    void stallIsNotSuggestedForOmission() throws IOException {
        assertEquals(
                List.of(),
                new LogFindings(analysis(withSlowRequest(179))).selection().toList());
    }

    private static String withSlowRequest(int second) {
        String row = log(IntStream.of(second)).lines().toList().get(1);
        return LOG.replace(row, row.replace(",5", ",60000"));
    }

    @Test
    void suggestedPeriodAvoidsEverySilence() throws IOException {
        String log = log(IntStream.range(0, 9000)
                .map(tenth -> tenth / 10)
                .filter(second -> second / 60 != 1 && second / 30 != 26));
        List<String> words = List.of(new LogFindings(analysis(log))
                .selection()
                .findFirst()
                .orElseThrow()
                .split(" ", -1));
        LogOptions rest = period(words.get(words.size() - 3), words.get(words.size() - 1));
        assertEquals(2, analysis(log).trafficDips.size());
        assertEquals(List.of(), analysis(rest, log).trafficDips);
    }

    /** The log has twenty requests a second, and every hundredth is slow. Its timestamps are the ends of the requests. */
    @ParameterizedTest
    @CsvSource({"true, 700", "false, 700", "true, 30000", "false, 30000"})
    void steadyLogHasItsRateInEveryPeriod(boolean hasWholeSeconds, int slowMillis) throws IOException {
        String log = IntStream.range(0, 6000)
                .mapToObj(i -> {
                    int latency = i % 100 == 99 ? slowMillis : 5;
                    int end = 50 * i + latency;
                    return (1_790_000_000 + end / 1000) + (hasWholeSeconds ? "" : ".%03d".formatted(end % 1000)) + ","
                            + latency;
                })
                .collect(Collectors.joining("\n", "end_s,latency_ms\n", ""));
        for (int from = 7; from < 200; from += 31) {
            LogAnalysis part = analysis(period(from + "s", (from + 20) + "s"), log);
            assertEquals(20, part.perSecond(part.total.requests()).doubleValue(), 0.3, "from " + from);
        }
    }

    @ParameterizedTest
    @CsvSource({"0s, 10200ms", "0s, 10500ms", "0s, 10700ms", "10200ms, 30s", "10700ms, 30s"})
    void fractionalLimitKeepsTheRateOfALogInWholeSeconds(String from, String until) throws IOException {
        String log = IntStream.range(0, 1000)
                .mapToObj(i -> (1_790_000_000 + i / 20) + ",5")
                .collect(Collectors.joining("\n", "start_s,latency_ms\n", ""));
        LogAnalysis part = analysis(period(from, until), log);
        assertEquals(20, part.perSecond(part.total.requests()).doubleValue());
    }

    @ParameterizedTest
    @CsvSource({"+01:00, Z", "Z, +01:00"})
    void periodOfLogsInTwoZonesEndsWithTheLaterLimit(String first, String second) throws IOException {
        RequestTable table = new RequestTable(List.of());
        for (String zone : List.of(first, second)) {
            String log = IntStream.range(0, 180)
                    .mapToObj(i -> OffsetDateTime.parse("2026-03-04T12:00:00.001Z")
                                    .plusMinutes(i)
                                    .withOffsetSameInstant(ZoneOffset.of(zone))
                            + ",5")
                    .collect(Collectors.joining("\n", "start,latency_ms\n", ""));
            table.read(
                    zone,
                    RequestReader.open(
                            new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)),
                            period(null, "2026-03-04T14:00")));
        }
        assertEquals(7200, (table.last() - table.first()) / 1e9, 1);
    }

    @Test
    void everySuggestedPeriodHasRequests() throws IOException {
        for (String hint : new LogFindings(analysis(LOG))
                .selection()
                .findFirst()
                .orElseThrow()
                .split("; ", -1)) {
            assertTrue(
                    analysis(period(option(hint, "--from"), option(hint, "--until")), LOG)
                                    .total
                                    .requests()
                            > 0,
                    hint);
        }
    }

    private static @Nullable String option(String hint, String name) {
        List<String> words = List.of(hint.split(" ", -1));
        return words.contains(name) ? words.get(words.indexOf(name) + 1) : null;
    }

    /** As in JMeter's files, the lines have the start of a request, but are ordered by its end. */
    @Test
    void consecutivePeriodsFromZeroHaveEveryRequestOnce() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            int[] latency = new Random(seed).ints(100, 1, 3000).toArray();
            String log = IntStream.range(0, latency.length)
                    .boxed()
                    .sorted(Comparator.comparingInt(i -> 101 * i + latency[i]))
                    .map(i -> (1_790_000_000_001L + 101L * i) + "," + latency[i])
                    .collect(Collectors.joining("\n", "start_ms,latency_ms\n", ""));
            assertEquals(
                    100,
                    analysis(period("0s", "3s"), log).total.requests()
                            + analysis(period("3s", null), log).total.requests(),
                    "seed " + seed);
        }
    }
}
