package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests of {@code report} and {@code compare} on request logs. In the logs, a slash separates lines. */
final class LogReportTest {
    private static final String LOG = "start_ms,end_ms/0,8";

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "start_ms,end_ms,op,result/0,8,get,ok/10,11,get,fail",
                "start_ms,end_ms,method,status/0,8,GET,304/10,11,GET,503",
                "start_ms,end_ms,op,status_code/0,8,get,200/10,11,get,0",
                "start_ms,end_ms,op,success/0,8,get,1/10,11,get,0",
                "start_ms,end_ms,op,status/0,8,get,OK/10,11,get,KO",
                "client,op,start_s,duration_us,status/c0,get,0.5,8000,ok/c1,get,1.5,1000,error",
                "timestamp,latency_ms,status/2026-01-05T10:00:00Z,8.0,200/2026-01-05T10:00:01Z,1,404",
                "timeStamp,elapsed,label,responseCode,success,Latency/1775845813214,8,home,200,true,2"
                        + "/1775845813089,1,home,Non HTTP response code,false,1",
                "metric_name,timestamp,metric_value,expected_response,method,status/http_reqs,1760000000,1,true,GET,200"
                        + "/http_req_duration,1760000000,8.000000,true,GET,200/vus,1760000001,5,,,"
                        + "/http_req_duration,1760000001,1.0,false,GET,500"
            })
    void quickFailureIsCountedWithoutALatency(String lines) throws IOException {
        Outcome outcome = report(lines);

        assertEquals(
                List.of(1L, 1L, 8_000_000L), values(outcome, "/total/ok", "/total/failed", "/total/latencyNanos/mean"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"start_ms,end_ms/0,8/10,18", "start_ms,end_ms,op,result/0,8,read,503/10,18,read,200"})
    void requestsWithoutOutcomesSucceeded(String lines) throws IOException {
        assertEquals(List.of(2L), values(report(lines, "--format", "events-csv"), "/total/ok"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"op,start,end/read,1.5,1.508 | s", "url,start,end/home,2,10 | ms"})
    void givenUnitApplies(String lines, String unit) throws IOException {
        assertEquals(
                List.of(8_000_000L, 8_000_000L),
                values(report(lines, "--time-unit", unit), "/durationNanos", "/total/latencyNanos/max"));
    }

    @ParameterizedTest
    @CsvSource({
        "--threshold=p99<9ms, 0",
        "--threshold=p99<8ms, 1",
        "--threshold=failed<1%, 3",
        "--threshold=p99<9, 2",
        "--threshold=p100<9ms, 0",
        "--threshold=p1<9ms, 0",
        "--threshold=p<9ms, 2",
        "--threshold=takeover<1s, 2",
        "--time-unit=s, 2"
    })
    void optionDecidesTheExitCode(String option, int exitCode) throws IOException {
        assertEquals(exitCode, report(LOG, option).exitCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"some text", "a,b,c/1,2,3", "start_ms,end_ms", "{\"a\":1}"})
    void unknownOrEmptyLogNamesTheOption(String lines) throws IOException {
        Outcome outcome = report(lines);

        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("--log-format"), outcome::err);
    }

    @ParameterizedTest
    @CsvSource({"./a.csv, 8, 2, listed twice", "b.csv, 8, 3, the same requests", "b.csv, 14311, 0, '20s: 14.3s'"})
    void requestsThatCountTwiceDoNotPass(String name, int end, int exitCode, String text) throws IOException {
        Path first = Files.writeString(folder.resolve("a.csv"), "start_ms,end_ms\n0,8\n");
        Path second = Files.writeString(folder.resolve(name), "start_ms,end_ms\n0," + end + "\n");
        Outcome outcome = orrery(
                "report", first.toString(), second.toString(), "--threshold=max<20s", "--out=" + folder.resolve("out"));

        assertEquals(exitCode, outcome.exitCode());
        assertTrue((outcome.out() + outcome.err()).contains(text), outcome.toString());
    }

    /** The first file has requests 0 to 49. With 20 requests per second, it ends between equal lines. */
    @ParameterizedTest
    @CsvSource({"30, 90, 1, 20", "10, 25, 1, 15", "0, 90, 1, 50", "50, 90, 1, 0", "30, 90, 20, 20", "50, 90, 20, 0"})
    @Tag("slow")
    void overlappingFilesDoNotPassInEitherOrder(int from, int until, int perSecond, int shared) throws IOException {
        List<String> files = List.of(excerpt(0, 50, perSecond), excerpt(from, until, perSecond));
        for (int first = 0; first < 2; first++) {
            Outcome outcome = orrery(
                    "report",
                    files.get(first),
                    files.get(1 - first),
                    "--threshold=max<20s",
                    "--out=" + folder.resolve("out"));

            assertEquals(shared > 0 ? 3 : 0, outcome.exitCode(), outcome::toString);
            assertEquals(shared > 0, outcome.out().contains("first " + shared + " requests"), outcome::toString);
        }
    }

    private String excerpt(int from, int until, int perSecond) throws IOException {
        StringBuilder rows = new StringBuilder("start_ms,latency_ms\n");
        for (int request = from; request < until; request++) {
            rows.append(request / perSecond * 1000).append(",8\n");
        }
        return Files.writeString(folder.resolve(from + "-" + until + ".csv"), rows)
                .toString();
    }

    @Test
    void summaryOfK6IsRejectedWithAdvice() throws IOException {
        Outcome outcome = report("{/\"metrics\": {\"http_req_duration\": {\"p(95)\": 3}}/}");

        assertTrue(outcome.exitCode() == 2 && outcome.err().contains("k6 run --out json"), outcome.toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{/\"timestamp\": \"2026-03-03T10:00:00Z\",/\"duration\": \"30s\", \"p95_ms\": 12} | summary",
                "Label,# Samples,Average,90% Line/home,5,7,9 | summary",
                "start_ms,end_ms/0,8/~~~~1,9 | NUL"
            })
    void otherFileIsRejectedWithTheReason(String lines, String reason) throws IOException {
        Outcome outcome = report(lines.replace('~', '\0'));

        assertTrue(outcome.exitCode() == 2 && outcome.err().contains(reason), outcome.toString());
    }

    /** The first run fails, and the second run succeeds a day later. */
    @ParameterizedTest
    @CsvSource({
        "-q, failed<1%, 3",
        "-q, p99<1ms, 1",
        "--run=last, failed<1%, 0",
        "--run=2, throughput>5/s, 0",
        "--run=2, failed.5xx<1%, 0",
        "--run=1, failed.5xx<99%, 1",
        "--run=all, failed<1%, 1",
        "--run=3, failed<1%, 2"
    })
    void appendedRunPassesOnlyIfItIsChosen(String option, String limit, int exitCode) throws IOException {
        Outcome outcome = report(twoDays("timeStamp,elapsed,responseCode"), option, "--threshold=" + limit);

        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @Test
    void quietNightDoesNotSplitAnAccessLog() throws IOException {
        assertEquals(List.of(60L), values(report(twoDays("start,duration_ms,status")), "/total/requests"));
    }

    private static String twoDays(String header) {
        StringBuilder rows = new StringBuilder(header);
        for (long i = 0; i < 60; i++) {
            rows.append('/')
                    .append(1_772_618_400_000L + i / 30 * 86_400_000 + i * 100)
                    .append(i < 30 ? ",8,500" : ",8,200");
        }
        return rows.toString();
    }

    @Test
    void historyDoesNotIgnoreAThreshold() throws IOException {
        assertEquals(
                1,
                run("report", file("a", "time_ms,type,process,f/0,invoke,0,read/8,ok,0,read"), "--threshold=p99<1ms")
                        .exitCode());
    }

    @Test
    void severalFilesAreMerged() throws IOException {
        assertEquals(
                List.of(2L, 30_000_000L),
                values(report(LOG, file("b", "start_ms,end_ms/20,30")), "/total/ok", "/durationNanos"));
    }

    @Test
    void compareTakesTwoLogs() throws IOException {
        Outcome outcome = run("compare", file("a", LOG), file("b", LOG + "0"), "--json");

        assertEquals(
                List.of(8_000_000L, 80_000_000L),
                values(outcome, "/before/total/latencyNanos/p50", "/after/total/latencyNanos/p50"));
    }

    @Test
    void compareRejectsSeedsForLogs() throws IOException {
        assertEquals(
                2, run("compare", file("a", LOG), file("b", LOG), "--seeds=3").exitCode());
    }

    /** An error has a line and a column, but the advice about memory has neither. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"level\":\"info\"}|{\"level\":\"info\"}|big:1:",
                "name,city,comment|ann,Rome,hello there|big:2:",
                "process,type,f,value|0,invoke,read,/0,ok,read,1|-Xmx",
                "[|{:process 0 :type :invoke :f :read}/{:process 0 :type :ok :f :read}|-Xmx",
                "[|{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"},|-Xmx"
            })
    @Tag("slow")
    void onlyAHistoryGetsAdviceAboutMemory(String first, String lines, String expected) throws Exception {
        Path file = Files.writeString(
                folder.resolve("big"), first + "\n" + (lines.replace('/', '\n') + "\n").repeat(1_000_000));
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx200m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Orrery.class.getName(),
                        "check",
                        file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(2, process.waitFor(), output);
        assertTrue(output.contains(expected), output);
    }

    @Test
    @Tag("long")
    @Tag("reports")
    void tenMillionRequestsFitIn512Megabytes() throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Orrery.class.getName(),
                        "report",
                        "-",
                        "--out",
                        folder.resolve("out").toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try (Writer log = process.outputWriter(StandardCharsets.UTF_8)) {
            log.write("start_ms,latency_us,url,server\n");
            for (int i = 0; i < 10_000_000; i++) {
                log.write(i + "," + i % 99_991 + ",/a/" + i + ",s\n");
            }
        }

        assertEquals(0, process.waitFor(), Files.readString(output));
        assertTrue(Files.readString(output).contains("10,000,000 ok"));
        assertTrue(Files.size(folder.resolve("out/report.html")) < 3_000_000);
    }

    private static List<Long> values(Outcome outcome, String... paths) {
        assertEquals(0, outcome.exitCode(), outcome::toString);
        JsonNode json = JsonMapper.shared().readTree(outcome.out());
        return Stream.of(paths).map(path -> json.at(path).longValue()).toList();
    }

    private String file(String name, String lines) throws IOException {
        return Files.writeString(folder.resolve(name), lines.replace('/', '\n') + "\n")
                .toString();
    }

    private Outcome report(String lines, String... options) throws IOException {
        return run(Stream.concat(Stream.of("report", "--json", "--no-charts", file("log", lines)), Stream.of(options))
                .toArray(String[]::new));
    }

    private Outcome run(String... words) {
        return orrery(Stream.concat(Stream.of(words), Stream.of("--out=" + folder.resolve("out")))
                .toArray(String[]::new));
    }
}
