package dev.orrery.reports.export;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.HdrHistogram.PackedHistogram;

/**
 * The latencies of successful operations in HdrHistogram's log format 1.3: a histogram for each second of virtual time and each
 * kind of operation. The run begins at the epoch.
 */
public final class LatencyLog {
    private static final int DIGITS = 3;
    private static final double MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000_000_000;

    private LatencyLog() {}

    /** Writes the latencies of the successful operations. */
    public static void write(History history, String run, Writer out) throws IOException {
        SortedMap<Long, SortedMap<String, Histogram>> seconds = new TreeMap<>();
        for (Operation operation : history.operations()) {
            if (operation.outcome() == Outcome.OK) {
                seconds.computeIfAbsent(operation.completedAt() / SECOND, second -> new TreeMap<>())
                        .computeIfAbsent(operation.f().replaceAll("[,\\s]", "-"), f -> new PackedHistogram(DIGITS))
                        .recordValue(Math.max(0, operation.completedAt() - operation.intendedAt()));
            }
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        HistogramLogWriter log = new HistogramLogWriter(new PrintStream(text, false, StandardCharsets.UTF_8));
        log.outputComment("[Logged with orrery, " + run + "]");
        log.outputLogFormatVersion();
        // Written here because the library would use the machine's time zone.
        log.outputComment("[StartTime: 0.000 (seconds since epoch), Thu Jan 01 00:00:00 UTC 1970]");
        log.outputLegend();
        seconds.forEach((second, kinds) -> kinds.forEach((f, latencies) -> {
            latencies.setTag(f);
            log.outputIntervalHistogram(second, second + 1.0, latencies, MILLISECOND);
        }));
        log.close();
        out.write(text.toString(StandardCharsets.UTF_8));
    }
}
