package dev.orrery.reports.latency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.log.Endpoints;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.plot.AxisLayout;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.time.Durations;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LogAnalysisTest {
    private static final String HEADER = "start_ms,latency_ms,status,label,server\n";

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void metricsEqualTheRequestLedger(int seed) throws IOException {
        RandomStream random = new RandomStream(seed);
        List<Request> requests = new ArrayList<>();
        LogAnalysis log = analysis(20_000, i -> {
            long endpoint = random.below(3);
            long millis = random.below(1000 << endpoint);
            boolean ok = random.below(4) < seed;
            String name = "e" + endpoint;
            requests.add(new Request(
                    i,
                    "c",
                    name,
                    null,
                    0,
                    0,
                    millis * 1_000_000,
                    Long.MAX_VALUE,
                    0,
                    ok ? Request.Outcome.OK : Request.Outcome.FAILED,
                    1));
            return millis + "," + ok + "," + name + ",s";
        });
        RequestLedger ledger = RequestLedger.of(requests, Long.MAX_VALUE);

        assertEquals(ledger.counts(), log.total.counts());
        assertEquals(
                LatencyFigures.of(ledger),
                Stream.concat(Stream.of(log.total), log.endpoints.stream())
                        .sorted(Comparator.comparing(RequestGroup::name))
                        .map(group -> Objects.requireNonNull(group.latency()))
                        .toList());
    }

    @Test
    void concurrencyIsRateTimesLatency() throws IOException {
        assertEquals(25, analysis(1000, i -> "2500,200,a,s").concurrency[10], 1e-9);
    }

    @Test
    void wholeSecondsGiveASteadyRate() throws IOException {
        LogAnalysis log = analysis("metric_name,timestamp,metric_value\n"
                + rows(600, i -> "http_req_duration," + (1772618400 + i / 20) + ",9"));

        assertEquals(
                Collections.nCopies(30, 20L),
                log.windows.stream().map(RequestGroup::requests).toList());
    }

    @ParameterizedTest
    @CsvSource({"6, 6/s", "9, 9/s"})
    void burstInAPartialWindowIsNeitherMergedNorExaggerated(int last, String peak) throws IOException {
        LogAnalysis log = analysis(HEADER + rows(48 + last, i -> Math.min(8, i / 6) * 1000 + ",10,200,a,s"));

        assertEquals(
                peak + " in the busiest 1s", LogReport.of(log).facts().get(2).detail());
        assertEquals(last * 0.01, log.rates.get(8).concurrency(), 1e-9);
    }

    @ParameterizedTest
    @CsvSource({
        "p99<1s, PASS",
        "p99.99<1s, INCONCLUSIVE",
        "failed<1%, PASS",
        "failed<=0%, INCONCLUSIVE",
        "answered>99.99%, INCONCLUSIVE"
    })
    void stricterLimitToleratesFewerUnreadableLines(String threshold, Verdict verdict) throws IOException {
        String log = HEADER + rows(2001, i -> i == 1500 ? "cut" : i + ",10,200,a,s");

        assertEquals(verdict, LogReport.of(analysis(log, threshold)).verdict());
    }

    @Test
    void oneSlowRequestInAPartialWindowIsNotTheMedian() throws IOException {
        LogAnalysis log = analysis(1001, i -> (i == 1000 ? 90 : 10) + ",200,a,s");

        assertEquals(10, log.charted(log.windows.size() - 1).millis(LatencyFigures::p50), 1e-9);
    }

    @Test
    void steadyRateDoesNotDropInAPartialWindow() throws IOException {
        assertEquals(
                List.of(10.0),
                analysis(1003, i -> "100,200,a,s").rates.stream()
                        .map(WindowRates::started)
                        .distinct()
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p99<1s         | http_req_duration,1,0,0,a   | INCONCLUSIVE
            p99<1s         | http_req_duration,1,0,200,a | PASS
            p99<1s         | http_req_duration,1,0,500,a | PASS
            a:failed<1%    | dropped_iterations,1,4,,    | INCONCLUSIVE
            a:answered>99% | dropped_iterations,1,4,,    | INCONCLUSIVE
            a:failed<=80%  | dropped_iterations,1,4,,    | PASS
            """)
    void whatK6DidNotMeasureIsNotAPass(String threshold, String row, Verdict verdict) throws IOException {
        String log = "metric_name,timestamp_s,metric_value,status,name\nhttp_req_duration,1,9,200,a\n" + row;

        assertEquals(verdict, LogReport.of(analysis(log, threshold)).verdict());
    }

    @ParameterizedTest
    @CsvSource({"max<1s, INCONCLUSIVE", "p99<1s, INCONCLUSIVE", "p99>9ms, PASS", "max<9ms, FAIL"})
    void logWithoutTimeoutsMeetsNoUpperLimitOnLatency(String threshold, Verdict verdict) throws IOException {
        LogReport report = LogReport.of(analysis("response-time,status-code,offset\n0.1,200,0.1", threshold));

        assertEquals(verdict, report.verdict());
    }

    @Test
    void timeAxisHasTheLogsTimeOfDay() throws IOException {
        LogAnalysis log = analysis("start,latency_ms\n2026-03-04T09:50:00+05:30,1\n2026-03-04T15:30:00+05:30,1");

        assertEquals(
                new AxisLayout.Tick(600, "10:00"),
                AxisLayout.of(log.timeline.axis(List.of()), DoubleStream.empty(), 8)
                        .ticks()
                        .get(0));
    }

    @Test
    void loadIsRelativeToTheServersOwnPool() throws IOException {
        LogAnalysis log = analysis("start_ms,pool,server\n" + "0,p,a\n".repeat(3) + "0,p,b\n0,q,a\n0,q,\n");

        assertEquals(
                List.of(1.5, 0.5, 1.0, Double.NaN),
                log.servers.stream().map(LogAnalysis.ServerLoad::load).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "GET /v2/users/7/orders/12, GET /v2/users/{id}/orders/{id}",
        "/a/123e4567-e89b-12d3-a456-426614174000, /a/{id}",
        "/img/item-31.jpg, /img/item-{id}.jpg",
        "/oauth2/feedface/1.0/, /oauth2/feedface/1.0/",
        "/API/getMe/shop.v1.CartService/{name}/jquery-3.7.min.js, /API/getMe/shop.v1.CartService/{name}/jquery-3.7.min.js",
        "http://10.0.0.1:8080/qhzkxwpvmbtrnsdlfgca, http://10.0.0.1:8080/{id}",
        "/getUserID/parseHTTPHeader/findByIDs/toolToJSON, /getUserID/parseHTTPHeader/findByIDs/toolToJSON",
        "Step 1/2, Step 1/2"
    })
    void onlyIdsAreGrouped(String label, String endpoint) {
        assertEquals(endpoint, new Endpoints().of(label));
    }

    @Test
    void healthyLogHasOnlyItsLatencyAndItsLackOfErrorsAsFindings() throws IOException {
        assertEquals(
                2,
                new LogFindings(analysis(900, i -> (20 + i % 7) + ",200,a,s" + i % 3))
                        .all()
                        .size());
    }

    @Test
    void slowServerIsTheFirstFinding() throws IOException {
        assertLeads("s2", i -> (i % 3 == 2 ? 90 : 20) + ",200,a,s" + i % 3);
    }

    @Test
    void retriedRequestsAreBlamedOnTheServerThatFailed() throws IOException {
        LogAnalysis log = analysis(90, i -> i % 3 == 0 ? "1000,200,a,\"s0, s1\"" : "20,200,a,s1");

        assertEquals(
                List.of(List.<Object>of("s1", false, 20.0), List.<Object>of("s0", true, 1000.0)),
                log.servers.stream()
                        .map(row -> List.<Object>of(
                                row.server().name(),
                                row.server().hasFailed(),
                                row.group().millis(LatencyFigures::max)))
                        .toList());
    }

    @Test
    void slowPeriodIsTheFirstFinding() throws IOException {
        assertLeads("between 30s and 40s", i -> (i / 100 == 3 ? 900 : 20) + ",200,a,s");
    }

    @Test
    void briefRecoveryDoesNotEndASlowPeriod() throws IOException {
        assertLeads("between 30s and 40s", i -> (i / 100 == 3 && i / 20 != 17 ? 900 : 20) + ",200,a,s");
    }

    @Test
    void frequentErrorIsTheFirstFinding() throws IOException {
        assertLeads("504 from pay", i -> i % 10 == 0 ? "1,504,pay,s" : "20,200,a,s");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "p99<=20ms | 5,20,200,b,s | PASS",
                "p99.9<20ms | 5,20,200,b,s | FAIL",
                "a:max<20ms | 5,20,200,b,s | PASS",
                "op-latency.max<1s | 5,30000,504,b,s | FAIL",
                "b:p99<1s | 5,20,504,b,s | INCONCLUSIVE",
                "c:p99<1s | 5,20,200,b,s | INCONCLUSIVE",
                "p100<15ms | 5,20,200,b,s | FAIL",
                "p10.0<15ms | 5,20,200,b,s | PASS",
                "p99<1s | 5,500,timeout,b,s | INCONCLUSIVE",
                "p99<1s | 5,500,503,b,s | PASS",
                "p50<1s | 5,500,timeout,b,s | PASS",
                "a:p99<1s | 5,500,timeout,b,s | PASS",
                "failed<1% | 5,20,info,b,s | INCONCLUSIVE",
                "failed<=50% | 5,20,info,b,s | PASS",
                "failed<1% | 5,2,info,b,s | INCONCLUSIVE",
                "answered>99% | 5,,open,b,s | PASS",
                "p99<1s | 5,,200,b,s | INCONCLUSIVE",
                "p99<1s | 5,20 | INCONCLUSIVE",
                "failed<=0% | 5,20,200,b,s | PASS",
                "failed.5xx<1% | 5,20,404,b,s | PASS",
                "failed.5xx<1% | 5,20,503,b,s | FAIL",
                "failed.5xx<=50% | 5,20,503,b,s | PASS",
                "a:failed.5xx<1% | 5,20,503,b,s | PASS",
                "b:failed.5xx<1% | 5,20,503,b,s | FAIL",
                "failed.5xx<1% | 5,20,0,b,s | INCONCLUSIVE",
                "failed.5xx<1% | 5,20,499,b,s | INCONCLUSIVE",
                "failed.5xx<1% | 5,20,460,b,s | INCONCLUSIVE",
                "b;c:max<1s | 5,20,200,b;c,s | PASS",
                "failed.5xx<1% | 5,20,fail,b,s | INCONCLUSIVE",
                "max<1s | 5,900000,101,b,s | PASS",
                "b:max<1s | 5,900000,101,b,s | INCONCLUSIVE",
                "failed<50% | 5,20,404,b,s | FAIL",
                "failed<1% | 5,20,timeout,b,s | INCONCLUSIVE",
                "throughput>=80/s | 5,20,200,b,s | INCONCLUSIVE",
                "throughput>=80/s | 5,20,500,b,s | FAIL"
            })
    void thresholdHasAVerdict(String threshold, String row, Verdict verdict) throws IOException {
        assertEquals(
                verdict,
                LogReport.of(analysis(HEADER + "0,10,200,a,s\n" + row, threshold))
                        .verdict());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "failed<1% | start_ms,end_ms~0,1 | INCONCLUSIVE",
                "failed.5xx<1% | start_ms,end_ms~0,1 | INCONCLUSIVE",
                "failed.5xx<1% | start_ms,end_ms,status,grpc_status~0,1,200,14 | INCONCLUSIVE",
                "max<1s | timeStamp,elapsed,responseCode~1772618400000,9,200~1772618400000,5000,101 | FAIL",
                "failed<1% | start_ms,end_ms,status~0,1,info | INCONCLUSIVE",
                "failed<1% | start_ms,end_ms,status~0,1,ok~1,501,info~2,1001,info | INCONCLUSIVE",
                "failed<1% | start_ms,end_ms,status,outcome~0,1,200,~1,501,200,info | INCONCLUSIVE",
                "mean<1s | start_ms,end_ms,status~0,500,timeout~9000,9001,ok | INCONCLUSIVE",
                "mean<1s | start_ms,end_ms,status~0,500,timeout~9000,9001,ok~600,601,ok | INCONCLUSIVE",
                "mean<1s | start_ms,end_ms,status~0,500,ok~9000,9001,ok | PASS",
                "max<1s | start_ms,end_ms,status~0,,open~9000,9001,ok | FAIL",
                "max<10s | start_ms,end_ms,status~0,,open~9000,9001,ok | INCONCLUSIVE",
                "failed<1% | start_ms,end_ms,status,error~0,1,200,<nil> | PASS",
                "failed<1% | start_ms,end_ms,status,error~0,1,200,nil pointer | FAIL",
                "p99<1s | start_ms,latency_ms,response_time_ms,status~0,10,3000,200 | INCONCLUSIVE",
                "p99<100ms | start,end,status~1772618400,1772618400,200 | INCONCLUSIVE",
                "p99<500ms | start,end,status~1772618400,1772618401,200 | INCONCLUSIVE",
                "p99<5s | start,end,status~1772618400,1772618401,200 | PASS",
                "p99<5s | start,end,status~1772618400,1772618409,200 | FAIL",
                "p99<1s | 192.0.2.1:5 [04/Mar/2026:10:00:00.000] f p/s 0/0/1/1/+2 200 +7 - - ---- 1/1/0/0/0 0/0 \"GET / HTTP/1.1\" | INCONCLUSIVE",
                "failed<1% | 192.0.2.1:5 [04/Mar/2026:10:00:00.000] f p/s 0/0/1/1/+2 200 +7 - - ---- 1/1/0/0/0 0/0 \"GET / HTTP/1.1\" | INCONCLUSIVE",
                "failed<1% | start_ms,end_ms,status,edge_status~0,1,200,500 | INCONCLUSIVE",
                "p99<1s | start_ms,status~0,200 | INCONCLUSIVE",
                "p99<1s | start_ms,end_ms,status~0,1,502 | INCONCLUSIVE",
                "failed<1% | response-time,status-code,offset~0.1,200,0.1 | INCONCLUSIVE",
                "failed<75% | metric_name,timestamp_s,metric_value~http_req_duration,1,9~dropped_iterations,1,3.0 | FAIL"
            })
    void whatALogLacksIsNotAPass(String threshold, String log, Verdict verdict) throws IOException {
        assertEquals(
                verdict,
                LogReport.of(analysis(log.replace('~', '\n'), threshold)).verdict());
    }

    @ParameterizedTest
    @CsvSource({"throughput>=10/s, PASS", "throughput>10/s, FAIL"})
    void steadyRateDecidesAThroughputLimit(String threshold, Verdict verdict) throws IOException {
        assertEquals(
                verdict,
                LogReport.of(analysis(HEADER + rows(50, i -> 100 * i + ",100,200,a,s"), threshold))
                        .verdict());
    }

    @Test
    void slowerEndpointDoesNotHideTimeouts() throws IOException {
        String log = HEADER + "0,5000,200,slow,s\n".repeat(5) + "0,10,200,x,s\n0,3000,504,x,s";

        assertEquals(Verdict.FAIL, LogReport.of(analysis(log, "x:p99<1s")).verdict());
    }

    @Test
    void longEndpointsStayDistinctInATable() throws IOException {
        LogReport report = LogReport.of(analysis(2, i -> "1,200," + "long".repeat(50) + i + ",s"));

        assertEquals(
                3,
                report.tables().apply(9).get(0).rows().stream()
                        .map(row -> row.get(0))
                        .distinct()
                        .count());
    }

    @Test
    void sampleCoversEveryStepOfARegularLoadTest() throws IOException {
        LogAnalysis log = analysis(8000, i -> i % 4 + ",200,a,s");

        assertEquals(
                4,
                log.sample.stream()
                        .map(LogAnalysis.Sampled::duration)
                        .distinct()
                        .count());
    }

    @Test
    @Tag("slow")
    void endlessDistinctNamesStayCountedOnASmallPage() throws IOException {
        LogAnalysis log = analysis(12_000, i -> "1,500,<script>" + i + ",s" + i);
        String page = LogPage.html(LogReport.of(log), "");

        assertEquals(2000, log.endpoints.get(0).requests());
        assertTrue(page.length() < 300_000);
        assertTrue(page.contains("&lt;script&gt;"));
        assertEquals(1, page.split("<script>", -1).length - 1, "only the page's own script");
    }

    @Test
    void periodJustUnderTenMinutesIsNotRoundedUp() throws IOException {
        LogAnalysis log = analysis(5_711, i -> "1,200,/a,s1");

        assertEquals(Durations.brief(571_000_000_000L), log.timeline.length());
    }

    @Test
    void comparisonHasTheEndpointsOfBothLogs() throws IOException {
        LogReport report = new LogComparison(
                        analysis(2, i -> "10,200,a,s"), analysis(2, i -> i == 0 ? "30,200,a,s" : "1,500,b,s"))
                .report(List.of(), List.of());

        assertEquals(
                List.of(
                        List.of("a", "2 -> 1", "0% -> 0%", "10ms -> 30ms", "10ms -> 30ms"),
                        List.of("b", "0 -> 1", "- -> 100%", "- -> 1ms", "- -> 1ms")),
                report.tables().apply(9).get(1).rows());
    }

    @ParameterizedTest
    @CsvSource({"499, INCONCLUSIVE", "404, PASS"})
    void clientThatStoppedWaitingShowsNoLatency(int status, Verdict verdict) throws IOException {
        String log = "start_ms,latency_ms,status\n0,9,200\n10,3000," + status + "\n60000,9,200";

        assertEquals(verdict, LogReport.of(analysis(log, "max<5s")).verdict());
    }

    @Test
    void messageOfAnEarlierRunIsNotShown() throws IOException {
        String log = "timeStamp,elapsed,responseCode,success,failureMessage\n"
                + "1772618400000,9,500,false,old\n".repeat(2) + "1772718400000,9,500,false,new\n".repeat(2);

        assertFalse(analysis(log).errors.get(0).message().contains("old"));
    }

    @Test
    void p95IsExact() throws IOException {
        assertEquals(95_000_000, analysis(100, i -> (i + 1) + ",200,a,s").total.p95());
    }

    @Test
    void checksOfK6AreCounted() throws IOException {
        String log =
                "metric_name,timestamp_s,metric_value\nhttp_req_duration,1,9\nchecks,1,0.000000\nchecks,1,1.000000\nchecks,1,1";

        assertEquals(
                new RequestReader.Checks(3, 1, ""), analysis(log).sources.get(0).checks());
    }

    @Test
    void lineFrom1970CountsAsUnreadable() throws IOException {
        LogAnalysis log = analysis(rows(
                30,
                i -> "192.0.2.1 - - [01/Jan/" + (i == 0 ? 1970 : 2026)
                        + ":00:00:00 +0000] \"GET / HTTP/1.1\" 200 7 rt=0.010"));

        assertEquals(List.of(Timeline.SECOND, 1L), List.of(log.timeline.windows.end(), log.sum(LogSource::unreadable)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/a;jsessionid=SECRET/b",
                "/a?x=1&token=SECRET",
                "https://me:SECRET@a.example/b",
                "/bot123456:SECRETAAHdq/getMe",
                "/v/eyJhbGciOiJ9.eyJzdWIifQ.SECRETsflKxw",
                "/key/sk_live_SECRET4eC39",
                "https://a.example/invite/SECRETxKqPzmWvTbLnRd",
                "/share/SECRET7h2k.pdf",
                "/cb%3Ftoken%3DSECRET"
            })
    void reportHasNoTokens(String url) throws IOException {
        LogReport report = LogReport.of(
                analysis("start_ms,end_ms,status,label,url,error\n0,1,500,,URL,Get URL: EOF\n0,1,500,URL,/,"
                        .replace("URL", url)));

        assertFalse((LogPage.html(report, "") + report.json().get()).contains("SECRET"));
    }

    @ParameterizedTest
    @CsvSource({"10, 200", "20, 3", "32, 0"})
    void randomTokensRarelyLookLikeWords(int length, int tolerated) {
        RandomStream random = new RandomStream(1);
        String alphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
        long shown = IntStream.range(0, 10_000)
                .mapToObj(i -> rows(length, at -> "" + alphabet.charAt(random.below(62)))
                        .replace("\n", ""))
                .filter(token -> new Endpoints().of("/" + token).contains(token))
                .count();
        assertTrue(shown <= tolerated, "seed 1: " + shown);
    }

    @ParameterizedTest
    @CsvSource({
        "p95<1s, PASS",
        "p97<1s, PASS",
        "p99<1s, INCONCLUSIVE",
        "mean<1s, INCONCLUSIVE",
        "p95<5ms, FAIL",
        "a:p99<1s, INCONCLUSIVE",
        "b:p99<1s, PASS"
    })
    void percentileAssumesThatRequestsWithoutADurationWereSlowest(String threshold, Verdict verdict)
            throws IOException {
        String log =
                HEADER + rows(1000, i -> i + (i % 50 == 7 ? ",,500,a,s" : i % 50 == 8 ? ",10,200,b,s" : ",10,200,a,s"));

        assertEquals(verdict, LogReport.of(analysis(log, threshold)).verdict());
    }

    @Test
    void serverThatLeavesItsPoolHasAGap() throws IOException {
        LogAnalysis log = analysis(900, i -> "10,200,a,s" + i % (i / 300 == 1 ? 2 : 3));

        ServerGap gap = ServerGap.largest(log.symptoms, log.windows.size()).orElseThrow();

        assertEquals(
                List.of("s2", 30 * Timeline.SECOND, 60 * Timeline.SECOND),
                List.of(
                        gap.server().name(),
                        log.timeline.windows.start(gap.from()),
                        log.timeline.windows.start(gap.until())));
    }

    @Test
    void rarelyChosenServerHasNoGap() throws IOException {
        LogAnalysis log = analysis(900, i -> "10,200,a," + (i % 200 == 0 ? "canary" : "s"));

        assertTrue(ServerGap.largest(log.symptoms, log.windows.size()).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"2, 200, 0", "2, 500, 1", "5, 200, 1"})
    void comparisonMentionsAnEndpointWithNewErrorsOrOtherTraffic(int every, int status, int mentions)
            throws IOException {
        LogAnalysis before = analysis(100, i -> i % 2 == 0 ? "10,200,/a,s" : "10,200,/b,s");
        LogAnalysis after = analysis(100, i -> i % every == 0 ? "10," + status + ",/a,s" : "10,200,/b,s");

        List<String> findings =
                new LogComparison(before, after).report(List.of(), List.of()).findings();

        assertEquals(
                mentions,
                findings.stream().filter(finding -> finding.contains(" /")).count());
    }

    private static void assertLeads(String subject, IntFunction<String> row) throws IOException {
        String finding = new LogFindings(analysis(900, row)).all().get(0);
        assertTrue(finding.contains(subject), finding);
    }

    private static String rows(int count, IntFunction<String> row) {
        return IntStream.range(0, count).mapToObj(row).collect(Collectors.joining("\n"));
    }

    /** Analyses ten requests per second. */
    private static LogAnalysis analysis(int count, IntFunction<String> row) throws IOException {
        return analysis(HEADER + rows(count, i -> 100 * i + "," + row.apply(i)));
    }

    static LogAnalysis analysis(String log, String... thresholds) throws IOException {
        return analysis(LogOptions.DETECT, log, thresholds);
    }

    static LogAnalysis analysis(LogOptions options, String log, String... thresholds) throws IOException {
        List<Threshold> limits = Stream.of(thresholds).map(LogThresholds::parse).toList();
        RequestTable table = new RequestTable(limits);
        table.read("log", RequestReader.open(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), options));
        return new LogAnalysis(table, limits, null);
    }

    @ParameterizedTest
    @CsvSource({
        "/reset/tokQ7x81mZp55KdA9, /reset/#",
        "/f/tokQ7x81mZp55KdA9.pdf?page=2, /f/#.pdf?page=#",
        "/s/123e4567-e89b-12d3-a456-426614174000/edit, /s/#/edit",
        "/status/1234567890123456789, /status/1234567890123456789",
        "/dp/B08N5WRWNW, /dp/B08N5WRWNW",
        "/blog/consistent-hashing-2026, /blog/consistent-hashing-2026",
        "https://cdn7x81mZp55KdA9.example.com/a, https://cdn7x81mZp55KdA9.example.com/a",
        "user:7x81mZp55KdA9, user:7x81mZp55KdA9"
    })
    void keyKeepsItsWordsNumbersAndShortIds(String key, String shape) {
        assertEquals(shape, Endpoints.hideKey(key).replaceAll("~[0-9a-f]{12}", "#"));
    }

    @Test
    void under2PercentOfRandomTokensLookLikeWordsWithSeed1() {
        String alphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
        RandomStream random = new RandomStream(1);
        Endpoints endpoints = new Endpoints();
        int kept = 0;
        for (int i = 0; i < 50_000; i++) {
            StringBuilder path = new StringBuilder("/");
            while (path.length() <= 10) {
                path.append(alphabet.charAt(random.below(alphabet.length())));
            }
            kept += endpoints.of(path.toString()).equals("/{id}") ? 0 : 1;
        }
        assertEquals(0, kept / 50_000.0, 0.02);
    }

    @Test
    void shorterTimeoutIsNoImprovement() throws IOException {
        LogReport report = new LogComparison(
                        analysis(100, i -> i < 5 ? "10000,499,a,s" : "10,200,a,s"),
                        analysis(100, i -> i < 5 ? "1000,499,a,s" : "10,200,a,s"))
                .report(List.of(), List.of());
        assertEquals(
                List.of("p99", ">=10s", ">=1s", "-"),
                report.tables().apply(9).get(0).rows().get(5));
    }
}
