package dev.orrery.reports.export;

import dev.orrery.reports.plot.Csv;
import dev.orrery.scenarios.history.format.JsonValues;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.io.IOException;
import java.io.Writer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A table with a row for each operation. Times are virtual nanoseconds; latencies are measured from the intended start. */
public final class OperationTable {

    private OperationTable() {}

    /** Writes all operations. */
    public static void write(History history, Writer out) throws IOException {
        Csv csv = new Csv(
                "operation",
                "client",
                "process",
                "f",
                "key",
                "input",
                "output",
                "outcome",
                "error",
                "intended_ns",
                "invoked_ns",
                "completed_ns",
                "latency_ns");
        for (Operation operation : history.operations()) {
            boolean over = operation.completedAt() != Operation.NEVER;
            csv.row(
                    operation.index(),
                    operation.client(),
                    operation.process(),
                    operation.f(),
                    text(operation.key()),
                    text(operation.input()),
                    text(operation.output()),
                    operation.outcome().name().toLowerCase(Locale.ROOT),
                    text(operation.error()),
                    operation.intendedAt(),
                    operation.invokedAt(),
                    over ? operation.completedAt() : "",
                    over ? operation.completedAt() - operation.intendedAt() : "");
        }
        out.write(csv.toString());
    }

    private static String text(@Nullable Object value) {
        return value == null ? "" : JsonValues.cell(value);
    }
}
