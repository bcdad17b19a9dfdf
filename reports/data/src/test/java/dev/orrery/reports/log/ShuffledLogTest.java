package dev.orrery.reports.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.request.Request.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The counts of a log do not depend on the order of its lines. In the fields, ' stands for a double quote. */
final class ShuffledLogTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "'grpc_status':14",
                "'grpc':{'code':'Unavailable'}",
                "'errorMessage':'x'",
                "'error':{'kind':1}",
                "'exception':{'type':'x'}",
                "'is_error':true",
                "'outcome':'fail'",
                "'result':'ERROR'",
                "'success':false"
            })
    void failureInJsonCountsOnAnyLine(String field) throws IOException {
        assertFailuresInAnyOrder(20, "{'start_ms':1,'duration_ms':10,'status':200%s}", "," + field);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'grpc_status':0",
                "'exception':null",
                "'success':true",
                "'outcome':'ok'",
                "'result':false",
                "'result':'hit'",
                "'fail_over':1",
                "'body':{'error':1}"
            })
    void otherFieldIsNoFailureOnAnyLine(String field) throws IOException {
        assertFailuresInAnyOrder(0, "{'start_ms':1,'duration_ms':10,'status':200%s}", "," + field);
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc_status=14", "error='no route'", "success=false", "outcome=fail"})
    void failureInAnAccessLogCountsOnAnyLine(String pair) throws IOException {
        assertFailuresInAnyOrder(
                20, "192.0.2.1 - - [04/Mar/2026:11:00:02 +0100] 'GET / HTTP/2' 200 7 '-' 'x' rt=0.010%s", " " + pair);
    }

    /** Reads a log whose last 20 lines have a field that the detection does not see, and then shuffles it with seed 1. */
    private static void assertFailuresInAnyOrder(int expected, String line, String field) throws IOException {
        List<String> lines = new ArrayList<>(Collections.nCopies(520, line.replace("%s", "")));
        lines.addAll(Collections.nCopies(20, line.replace("%s", field)));
        assertEquals(List.of(540 - expected, expected), counts(lines));
        RandomStream random = new RandomStream(1);
        for (int i = 1; i < lines.size(); i++) {
            Collections.swap(lines, i, random.below(i + 1));
        }
        assertEquals(List.of(540 - expected, expected), counts(lines), "seed 1");
    }

    private static List<Integer> counts(List<String> lines) throws IOException {
        List<Outcome> outcomes = RequestReaderTest.read(String.join("\n", lines).replace('\'', '"'), null).stream()
                .map(LoggedRequest::outcome)
                .toList();
        return List.of(Collections.frequency(outcomes, Outcome.OK), Collections.frequency(outcomes, Outcome.FAILED));
    }
}
