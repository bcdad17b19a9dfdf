package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.chart.PlotFiles;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of {@code orrery report HISTORY}. In the tables of histories, a slash separates lines. */
final class HistoryReportTest {
    private static final String PORCUPINE =
            "{\"ClientId\":0,\"Input\":{\"f\":\"write\",\"value\":1},\"Call\":5000," + "\"Output\":{},\"Return\":5008}";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void summaryAndChartsHaveTheRecordedLatencies() throws IOException {
        String rows = IntStream.rangeClosed(1, 100)
                .mapToObj(i -> "read,invoke,0," + 200 * i + "/read,ok,0," + 201 * i + "/")
                .collect(Collectors.joining());

        Outcome outcome = report("op,type,process,time_ms/" + rows + "read,invoke,1,30000/read,fail,1,30900");

        assertTrue(outcome.out().contains("100 ok, 1 failed"), outcome::toString);
        assertTrue(outcome.out().contains("51ms  91ms  96ms  100ms  >=900ms  >=58.9ms"), outcome::out);
        assertTrue(
                Files.readAllLines(folder.resolve("out/charts/percentiles.csv")).contains("read,50,50"));
        assertTrue(
                Files.readString(folder.resolve("out/report.html")).contains("p50 51ms, p95 96ms, p99.9 &gt;=900ms"));
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        assertTrue(Files.exists(folder.resolve("out/charts/latency.png")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " | ",
            value = {
                "time,type,process,f/0,invoke,0,read/8,ok,0,read | ms",
                "time,type,process,f/90000000,invoke,0,read/90008000,ok,0,read | us",
                PORCUPINE + " | ms"
            })
    @Tag("long")
    @Tag("reports")
    void givenUnitAppliesAndTimeStartsWithTheHistory(String lines, String unit) throws IOException {
        Outcome outcome = report(lines, "--time-unit", unit);

        assertTrue(outcome.out().contains("period      8ms"), outcome::toString);
        assertTrue(outcome.out().contains("0  8ms  8ms"), outcome::out);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " | ",
            value = {
                "type,process,f/invoke,0,read/ok,0,read | it has no timestamps",
                "w(1,1,0,0)/r(1,1,1,1) | it has no timestamps",
                "op,start,end/read,1,9 | the unit of 'start' is unknown",
                "time,type,process,f/0,invoke,0,read/8,ok,0,read | most operations would take less than 1us",
                "op,start_ms,end_ms/read,1,9/read,,20 | 3:1: '' in 'start_ms' is not a valid time",
                "run,google,wiki/1,66,101/2,68,108 | duration=NAME:ms. Its columns are run, google, wiki",
                "start_ms,latency/1,9 | the unit of 'latency' is unknown",
                "op,start_ms,end_ms/a,1,2.5/a,3,9/Total,4,11.5 | 4:1: this row is a total",
                "start_ms,latency_ms/1,9/2,-1 | 3:1: 'latency_ms' must be a duration",
                "start_ms,end_ms,status/1,9,ok/2,9,UNAVAILABLE | 3:1: this status is not a known outcome",
                "start_ms,end_ms,status_code/1,9,0/2,9,14 | this status_code is not a known outcome",
                "time_ms,type,process,f/0,invoke,0,read | no operation completed",
                PORCUPINE + " | the start and the end of an operation have no unit"
            })
    void historyWithoutKnownLatenciesIsRejected(String lines, String cause) throws IOException {
        Outcome outcome = report(lines);

        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains(cause), outcome::err);
        assertFalse(Files.exists(folder.resolve("out")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Timestamp,ProcessingLatency(ms),UILatency(ms),TotalLatency(ms)/2026-01-05T10:00:00Z,3,4,7 | TotalLatency(ms)",
                "timestamp,pregunta,latencia_ms/2026-01-05T10:00:00Z,hola,7 | latencia_ms"
            })
    void unknownColumnOfLatenciesGetsOnlyTheAdviceThatWorks(String lines, String column) throws IOException {
        Outcome outcome = report(lines);

        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("duration=NAME:ms") && outcome.err().contains(":1:1:"), outcome::err);
        assertFalse(outcome.err().replace("history:", "").contains("histor"), outcome::err);
        assertEquals(
                0, report(lines, "--log-format", "duration=" + column + ":ms").exitCode());
    }

    @Test
    void unitThatContradictsTheFileIsRejected() throws IOException {
        Outcome outcome = report("op,type,process,time_ms/read,invoke,0,1/read,ok,0,9", "--time-unit", "s");

        assertTrue(outcome.err().contains("already states the unit of time_ms"), outcome::toString);
    }

    @Test
    void ignoredFieldsAndLatenciesOfZeroAreReported() throws IOException {
        Outcome outcome =
                report("op,<b>,type,process,time_ms/read,5,invoke,0,1/read,5,ok,0,1", "--format", "events-csv");

        assertTrue(outcome.out().contains("ignored fields: <b>"), outcome::toString);
        assertTrue(outcome.out().contains("1 operation took less than one tick of the clock"), outcome::out);
        assertTrue(Files.readString(folder.resolve("out/report.html")).contains("ignored fields: &lt;b"));
    }

    @Test
    void storeOfJepsenIsAHistory() throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("store/latest")).resolve("history.edn"), """
                {:type :invoke :process 0 :f :read :time 1000000}
                {:type :ok :process 0 :f :read :time 4000000}
                """);

        Outcome outcome = orrery(
                "report",
                folder.resolve("store").toString(),
                "--out",
                folder.resolve("out").toString());

        assertTrue(outcome.out().contains("0  3ms  3ms"), outcome::toString);
    }

    private Outcome report(String lines, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("history"), lines.replace('/', '\n') + "\n");
        List<String> words = new ArrayList<>(List.of(
                "report", file.toString(), "--out", folder.resolve("out").toString()));
        words.addAll(List.of(options));
        return orrery(words.toArray(String[]::new));
    }
}
