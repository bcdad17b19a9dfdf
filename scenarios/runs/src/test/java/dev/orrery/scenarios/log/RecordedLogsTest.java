package dev.orrery.scenarios.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads the logs that nginx 1.22, HAProxy 2.6, Apache 2.4, Caddy 2.6, k6 1.2 and hey 0.1 wrote for one backend. The
 * backend recorded when the first request arrived, and held it for three seconds. It responded to /pay with 503.
 */
final class RecordedLogsTest {
    @ParameterizedTest
    @CsvSource({
        "nginx.log, nginx.conf, 1798617447198, 1000",
        "haproxy.log, , 1798617453725, 10",
        "caddy.log, , 1798617460257, 10",
        "apache.log, apache.conf, 1798617466778, 1000",
        "k6.csv, , 1798617470627, 1000",
        "k6.json, , 1798617470627, 10"
    })
    void requestsAreWhatTheBackendSaw(String file, @Nullable String configuration, double arrived, double tolerance)
            throws IOException {
        List<LoggedRequest> requests =
                RequestReaderTest.read(text(file), configuration == null ? null : text(configuration));

        assertEquals(arrived, requests.get(0).start() / 1e6, tolerance);
        assertEquals(3005, requests.get(0).duration() / 1e6, 5);
        assertEquals(
                List.of("/slow?x=1", "/users/7", "/pay"),
                requests.stream().map(LoggedRequest::key).toList());
        assertEquals(
                List.of(Outcome.OK, Outcome.OK, Outcome.FAILED),
                requests.stream().map(LoggedRequest::outcome).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"k6.csv", "k6.json"})
    void latenciesEqualTheSummaryThatK6Exported(String file) throws IOException {
        LatencyDistribution all = LatencyDistribution.of(
                RequestReaderTest.read(text(file), null).stream().mapToLong(LoggedRequest::duration));

        assertEquals(List.of(2_112_445L, 1_001_892_612L, 3_002_161_839L), List.of(all.median(), all.mean(), all.max()));
    }

    @Test
    void secondRequestOfHeysOnlyWorkerStartsWhenTheFirstEnds() throws IOException {
        List<LoggedRequest> requests = RequestReaderTest.read(text("hey.csv"), null);

        assertEquals(3_006_700_000L, requests.get(0).start() + requests.get(0).duration());
        assertEquals(3_006_700_000L, requests.get(1).start());
    }

    private static String text(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(RecordedLogsTest.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
