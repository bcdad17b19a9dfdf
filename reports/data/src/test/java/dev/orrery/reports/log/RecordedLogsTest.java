package dev.orrery.reports.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.LongSummaryStatistics;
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
        "haproxy-clf.log, , 1798794525006, 1000",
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

    /** JMeter 5.6.3 ran a plan with a transaction, a redirect and an assertion. */
    @Test
    void requestsEqualTheSummaryThatJmeterPrinted() throws IOException {
        List<LoggedRequest> requests = RequestReaderTest.read(text("jmeter.jtl"), null);
        LongSummaryStatistics millis =
                requests.stream().mapToLong(each -> each.duration() / 1_000_000).summaryStatistics();
        long errors = requests.stream()
                .filter(each -> each.outcome() == Outcome.FAILED)
                .count();

        assertEquals(
                List.of(20L, 126L, 7L, 340L, 8L),
                List.of(millis.getCount(), (long) millis.getAverage(), millis.getMin(), millis.getMax(), errors));
    }

    @Test
    void failedAssertionOfJmeterHasItsMessage() throws IOException {
        assertEquals(
                List.of("", "Test failed: text expected to contain /welcome, friend/"),
                RequestReaderTest.read(text("jmeter.jtl"), null).stream()
                        .map(LoggedRequest::message)
                        .distinct()
                        .toList());
    }

    /** vegeta 5.8.1 wrote this file with {@code dump}, which later versions call {@code encode}. */
    @Test
    void requestsEqualTheReportOfVegeta() throws IOException {
        List<LoggedRequest> requests = RequestReaderTest.read(text("vegeta.json"), null);
        LatencyDistribution all = LatencyDistribution.of(requests.stream().mapToLong(LoggedRequest::duration));
        long successes =
                requests.stream().filter(each -> each.outcome() == Outcome.OK).count();

        assertEquals(
                List.of(20L, 10L, 129_039_249L, 304_715_088L), List.of(all.count(), successes, all.mean(), all.max()));
    }

    private static String text(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(RecordedLogsTest.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
