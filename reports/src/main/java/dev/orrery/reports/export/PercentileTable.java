package dev.orrery.reports.export;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.PackedHistogram;

/** The latencies of successful operations by percentile, in milliseconds, in HdrHistogram's format. */
public final class PercentileTable {
    private static final int DIGITS = 3;
    private static final int TICKS = 5;
    private static final double MILLISECOND = 1_000_000;

    private PercentileTable() {}

    /** Writes the latencies of the successful operations. */
    public static void write(History history, Writer out) throws IOException {
        Histogram latencies = new PackedHistogram(DIGITS);
        for (Operation operation : history.operations()) {
            if (operation.outcome() == Outcome.OK) {
                latencies.recordValue(Math.max(0, operation.completedAt() - operation.intendedAt()));
            }
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        latencies.outputPercentileDistribution(
                new PrintStream(text, false, StandardCharsets.UTF_8), TICKS, MILLISECOND);
        out.write(text.toString(StandardCharsets.UTF_8));
    }
}
