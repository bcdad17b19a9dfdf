package dev.orrery.reports.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.sim.request.Request.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TableRowsTest {
    private static final String IIS = """
            #Software: Microsoft Internet Information Services 10.0
            #Fields: date time s-ip cs-method cs-uri-stem cs-uri-query sc-status time-taken
            2026-01-05 10:00:01 10.0.0.1 GET /cart - 200 250
            """;

    @Test
    void iisLogsTheEndInUtcAndRepeatsItsHeader() throws IOException {
        assertEquals(
                List.of("2026-01-05T10:00:00.750Z 250 /cart OK", "2026-01-05T10:00:00.750Z 250 /cart?a=1 FAILED"),
                requests(IIS + IIS.replace("- 200", "a=1 404")));
    }

    @Test
    void cloudFrontLogsSeconds() throws IOException {
        assertEquals(List.of("2026-01-05T10:00:00.998Z 2 /a OK"), requests("""
                #Version: 1.0
                #Fields: date time x-edge-location cs-method cs-uri-stem sc-status time-taken
                2026-01-05\t10:00:01\tFRA2\tGET\t/a\t200\t0.002
                """));
    }

    @Test
    void dateAndTimeMayBeSeparateColumns() throws IOException {
        assertEquals(
                List.of("2026-01-05T10:00:01Z 7 /a OK"),
                requests("Date,Time,Latency (ms),URL\n2026-01-05,10:00:01,7,/a\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run,latency_ms\n1,7\n2,9\n",
                "time,latency_ms\n10:00:01,7\n10:00:02,9\n",
                "run  rtt_ms\n1    7\n2    9\n",
                "Test 1\nResponse time (ms)\n7\n9\n",
                "#,latency_ms\n1,7\n2,9\n",
                "request,latency_ms\n1,7,,mean,50.5\n2,9\n",
                "request,latency_ms,,mean,50.5\n1,7\n2,9\n",
                "request,latency_ms,,mean,50.5\n1,7,,max,9\n2,9\n",
                "request,latency_ms,,mean,50.5\n1,7,,,\n2,9,,,\n",
                "latency_ms\n7,,mean,8\n9\n",
                "latency_ms,,mean,8\n7\n9\n",
                "request,,latency_ms\n1,,7\n2,,9\n"
            })
    void durationsNeedNoTimestamps(String table) throws IOException {
        RequestReader log = open(table);
        List<Long> durations = new ArrayList<>();
        for (LoggedRequest request = log.next(); request != null; request = log.next()) {
            durations.add(request.duration());
        }
        assertEquals(List.of(7_000_000L, 9_000_000L), durations);
        assertFalse(log.has(LogField.START));
    }

    @Test
    void firstRowOfATableWithoutAHeaderIsARequest() throws IOException {
        RequestReader log = RequestReader.open(
                new ByteArrayInputStream("a,3.5,Yes\nb,1.5,No\n".getBytes(UTF_8)),
                LogOptions.DETECT.withFormat("duration=column2:ms"));
        assertEquals(3_500_000, Objects.requireNonNull(log.next()).duration());
    }

    @Test
    void tableIsRejectedOnlyIfMostRowsDoNotFitItsHeader() throws IOException {
        String start = "latency_ms,source\n7,a\n8,1,1,b\n";
        assertEquals(2, requests(start + "9,c\n").size());
        assertThrows(InvalidLineException.class, () -> requests(start + "9,1,1,c\n"));
    }

    @Test
    void extraCellWithoutAGapIsNotANote() throws IOException {
        assertEquals(
                2,
                requests("request,latency_ms,,mean,50.5\n1,7\n2,4,000\n3,9\n").size());
    }

    @Test
    void statusMayHaveDetails() throws IOException {
        RequestReader log = open("latency_ms,status\n7,Successful\n8,Failed: refused\n");
        assertEquals(Outcome.OK, Objects.requireNonNull(log.next()).outcome());
        assertEquals(Outcome.FAILED, Objects.requireNonNull(log.next()).outcome());
    }

    @Test
    void headerOfNumbersIsNotARequest() throws IOException {
        RequestReader log = RequestReader.open(
                new ByteArrayInputStream("run,64,128\n1,7,8\n".getBytes(UTF_8)),
                LogOptions.DETECT.withFormat("duration=64:ms"));
        assertEquals(7_000_000, Objects.requireNonNull(log.next()).duration());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
    void microsecondsAreNotSeconds(String charset) throws IOException {
        RequestReader log = RequestReader.open(
                new ByteArrayInputStream("run,latency (µs)\n1,7\n".getBytes(charset)), LogOptions.DETECT);
        assertEquals(7_000, Objects.requireNonNull(log.next()).duration());
    }

    @Test
    void onlyAnEarlyNulMeansABinaryFile() throws IOException {
        assertEquals(
                51,
                requests("latency_ms,note\n" + "7,a\n".repeat(50) + "9,\0\n").size());
        InvalidLineException binary =
                assertThrows(InvalidLineException.class, () -> open("\1\6Result\1\0\1\10BytesOut\1\6\0"));
        assertTrue(String.valueOf(binary.getMessage()).contains("vegeta encode"));
    }

    @Test
    void emptyColumnIsNotAnOutcome() throws IOException {
        assertEquals(
                Outcome.OK,
                Objects.requireNonNull(open("result,latency_ms\n,7\n").next()).outcome());
    }

    private static List<String> requests(String table) throws IOException {
        RequestReader log = open(table);
        List<String> requests = new ArrayList<>();
        for (LoggedRequest request = log.next(); request != null; request = log.next()) {
            requests.add(Instant.ofEpochSecond(0, request.start()) + " " + request.duration() / 1_000_000 + " "
                    + request.key() + " " + request.outcome());
        }
        return requests;
    }

    private static RequestReader open(String table) throws IOException {
        return RequestReader.open(new ByteArrayInputStream(table.getBytes(UTF_8)), LogOptions.DETECT);
    }
}
