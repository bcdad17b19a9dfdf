package dev.orrery.reports.latency;

import static dev.orrery.reports.latency.LogAnalysisTest.analysis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.scenarios.result.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The fields of proxies beyond a request's duration and status. In these logs, ' stands for a double quote. */
final class ProxyFieldsTest {
    private static final String HAPROXY =
            "192.0.2.1:5 [04/Mar/2026:10:00:00.000] f p/s 0/30/2/100/132 200 7 - - ---- 1/1/0/0/N 0/0 'GET / HTTP/1.1'";

    @ParameterizedTest
    @CsvSource({"queue, 30", "connect, 2", "server, 100"})
    void partsHaveTheirLoggedTimes(String part, double millis) throws IOException {
        LogAnalysis log = read(HAPROXY.replace("N", "0"));
        assertEquals(millis, Objects.requireNonNull(log.parts.get(part)).means(log.timeline)[0]);
    }

    @ParameterizedTest
    @CsvSource({"0/900/2/100/1002, queue", "0/30/2/970/1002, server", "0/30/2/100/1002,"})
    void slowPeriodNamesOnlyAPartThatGrew(String slowTimers, String part) throws IOException {
        LogAnalysis log = read(IntStream.range(0, 600)
                .mapToObj(i -> HAPROXY.replace("00:00.", "%02d:%02d.".formatted(i / 60, i % 60))
                        .replace("N", "0")
                        .replaceFirst("p/s \\S+", "p/s " + (i >= 300 ? slowTimers : "0/30/2/100/132")))
                .collect(Collectors.joining("\n")));
        int windows = log.windows.size();
        assertEquals(part, GrownPart.in(log, windows / 2, windows).orElse(null));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "2, 1", "+1, 1"})
    void retriesAreCounted(String retries, int events) throws IOException {
        assertEquals(
                events,
                read(HAPROXY.replace("N", retries)).sources.get(0).proxyEvents().size());
    }

    @ParameterizedTest
    @CsvSource({"app, 0", "10.0.0.1, 1", "10.0.0.1:80, 1"})
    void nameOfAnUpstreamIsNoServer(String address, int servers) throws IOException {
        assertEquals(
                servers,
                read("msec,request_time,status,upstream_addr\n1790000000.1,0.001,502," + address)
                        .servers
                        .size());
    }

    @ParameterizedTest
    @CsvSource({"DR, 1", "DT, 1", "OM, 1", "DownstreamConnectionTermination, 1", "DI, 0", "-, 0"})
    void interruptedResponseOfEnvoyIsAnError(String flag, int errors) throws IOException {
        assertEquals(
                errors,
                read("[2026-03-04T10:00:00.000Z] 'GET / HTTP/2' 200 " + flag + " 3 7 20 15 '-' 'x' 'id' 'h' 's'")
                        .total
                        .errors());
    }

    @ParameterizedTest
    @CsvSource({"max<2s, FAIL", "max<3s, INCONCLUSIVE"})
    void upstreamTimesAddUpToALowerBound(String limit, String verdict) throws IOException {
        assertEquals(
                verdict,
                LogReport.of(read("msec,upstream_response_time\n1790000000.1,'1.500, 1.000'", limit))
                        .verdict()
                        .name());
    }

    @ParameterizedTest
    @CsvSource({"max<9ms, FAIL", "max<10ms, PASS", "failed<1%, INCONCLUSIVE", "throughput>1/s, INCONCLUSIVE"})
    void plainLatenciesDecideOnlyTheirOwnLimits(String limit, String verdict) throws IOException {
        assertEquals(
                verdict,
                LogReport.of(read("9ms\n" + "2ms\n".repeat(30), limit))
                        .verdict()
                        .name());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "METRIC NAME,TIMESTAMP,METRIC VALUE\nvus,1790000000,9\nhttp_req_duration,1790000000,2",
                "start_ms,end_ms,upstream_response_time\n1,3,0.001"
            })
    void durationComesFromTheRightField(String log) throws IOException {
        assertEquals(
                2_000_000, Objects.requireNonNull(read(log).total.latency()).max());
    }

    @Test
    void commonNamesDoNotImplyJMetersUnit() {
        assertThrows(InvalidLineException.class, () -> read("timestamp,elapsed,responseCode\n1790000000,2.5,200"));
    }

    private static LogAnalysis read(String log, String... limits) throws IOException {
        return analysis(log.replace('\'', '"'), limits);
    }

    @ParameterizedTest
    @CsvSource({"0.0", "-", "3"})
    void retryColumnOfAnotherFormatIsIgnored(String retries) throws IOException {
        assertEquals(
                0,
                read("start_ms,latency_ms,retry_attempts\n1,5," + retries)
                        .sources
                        .get(0)
                        .proxyEvents()
                        .size());
    }

    @ParameterizedTest
    @CsvSource({"600, 0", "200, 1"})
    void retriesAreAPeriodOnlyIfTheyEnd(int seconds, int periods) throws IOException {
        String log = IntStream.range(0, 600)
                .mapToObj(i -> HAPROXY.replace("00:00.", "%02d:%02d.".formatted(i / 60, i % 60))
                        .replace("N", i < seconds && i % 4 == 0 ? "1" : "0"))
                .collect(Collectors.joining("\n"));
        assertEquals(periods, new LogFindings(read(log)).bands().size());
    }

    @ParameterizedTest
    @CsvSource({"0, 60", "180, 240", "300, 540"})
    void failuresWithoutAServerAreMarkedWhenTheyOccurred(int from, int until) throws IOException {
        String log = IntStream.range(0, 600)
                .mapToObj(i -> HAPROXY.replace("00:00.", "%02d:%02d.".formatted(i / 60, i % 60))
                        .replace("N", "0")
                        .replaceFirst(i >= from && i < until ? "p/s .* 200" : "$^", "p/<NOSRV> 0/-1/-1/-1/0 503"))
                .collect(Collectors.joining("\n"));
        assertEquals(
                List.of(List.of(from, until)),
                new LogFindings(read(log))
                        .bands().stream()
                                .filter(band -> band.name().contains("failures"))
                                .map(band -> List.of(
                                        (int) Math.round(band.from() / 1e9), (int) Math.round(band.until() / 1e9)))
                                .toList());
    }

    @ParameterizedTest
    @CsvSource({"p99>3s, INCONCLUSIVE", "p50>3s, FAIL", "p99<1s, FAIL", "mean>3s, INCONCLUSIVE"})
    void timeoutsMissOnlyALimitThatTheyHavePassed(String limit, Verdict verdict) throws IOException {
        String log = IntStream.range(0, 200)
                .mapToObj(i -> 100 * i + (i % 10 == 0 ? ",2000,,timeout" : ",5,200,"))
                .collect(Collectors.joining("\n", "start_ms,latency_ms,status,error\n", ""));
        assertEquals(verdict, LogReport.of(read(log, limit)).verdict());
    }
}
