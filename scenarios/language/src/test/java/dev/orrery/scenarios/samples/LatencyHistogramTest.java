package dev.orrery.scenarios.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class LatencyHistogramTest {

    @Test
    void intervalsOfALogAreAddedUp() throws MeasurementException {
        LatencyHistogram read = LatencyHistogram.parse(log(range(1, 400, null), range(401, 1000, null)), null);

        assertEquals(1000, read.count());
        assertEquals(BigDecimal.valueOf(500), read.median());
        assertEquals(BigDecimal.valueOf(990), read.percentiles().get(990_000));
    }

    @Test
    void tagSelectsIntervals() throws MeasurementException {
        String log = log(range(1, 100, "READ-st"), range(101, 200, "WRITE-st"));

        assertEquals(
                BigDecimal.valueOf(150), LatencyHistogram.parse(log, "WRITE-st").median());
        assertEquals("the log has several tags: set 'tag' to one of 'READ-st', 'WRITE-st'", error(log));
    }

    @Test
    void distributionIsFoundInsideTheOutputOfALoadGenerator() throws MeasurementException {
        String output = "Running 30s test\n 50.000%  0.50ms\n\n  Detailed Percentile spectrum:\n" + distribution()
                + "Requests/sec: 33.33\n";

        LatencyHistogram read = LatencyHistogram.parse(output, null);

        assertEquals(1000, read.count());
        assertEquals(new BigDecimal("0.500"), read.median());
    }

    @Test
    void truncatedLogIsRejected() {
        String log = log(range(1, 400, null), range(401, 1000, null));

        assertEquals(
                "line 3: the histogram is truncated or corrupt: remove this line",
                error(log.substring(0, log.length() - 12)));
    }

    @Test
    void truncatedDistributionIsRejected() {
        assertEquals(
                "the percentile distribution is incomplete: it must end with the percentile 1.000000",
                error(String.join("\n", distribution().lines().limit(10).toList())));
    }

    private static @Nullable String error(String text) {
        return assertThrows(MeasurementException.class, () -> LatencyHistogram.parse(text, null))
                .getMessage();
    }

    private static Histogram range(int first, int last, @Nullable String tag) {
        Histogram histogram = new Histogram(3);
        for (int value = first; value <= last; value++) {
            histogram.recordValue(value);
        }
        histogram.setTag(tag);
        return histogram;
    }

    private static String distribution() {
        return printed(out -> range(1, 1000, null).outputPercentileDistribution(out, 1000.0));
    }

    private static String log(Histogram... intervals) {
        return printed(out -> {
            HistogramLogWriter writer = new HistogramLogWriter(out);
            writer.outputLegend();
            for (Histogram interval : intervals) {
                writer.outputIntervalHistogram(0, 1, interval);
            }
        });
    }

    private static String printed(Consumer<PrintStream> print) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        print.accept(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
