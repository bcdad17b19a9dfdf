package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.latency.LogReport;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.result.RunResult;
import java.nio.file.Path;
import java.util.List;

/** The terminal form of a report on request logs. */
public final class LogSummary {
    private static final int ROWS = 10;
    private static final int VERBOSE_ROWS = 100;

    private LogSummary() {}

    /** Prints a report as text or JSON. */
    public static void print(LogReport report, Path page, CommandOutput output) {
        if (output.json()) {
            output.printDocument(report.json().get());
            return;
        }
        output.print(output.quiet() ? report.findings().subList(0, 1) : report.findings());
        if (output.isDetailed()) {
            report.sources()
                    .forEach(source ->
                            output.printField("input", source.name() + ": " + source.format() + "; " + source.times()));
            report.notes().forEach(note -> output.printField("note", note));
            report.facts()
                    .forEach(fact -> output.printField(
                            fact.name(), fact.value() + (fact.detail().isEmpty() ? "" : " (" + fact.detail() + ")")));
            for (Table table : report.tables().apply(output.verbose() ? VERBOSE_ROWS : ROWS)) {
                output.print(List.of(""));
                output.print(TextLayout.table(table.columns(), table.rows(), 1));
            }
            output.print(List.of(""));
        }
        for (RunResult.Threshold threshold : report.thresholds()) {
            output.print(List.of(
                    TextLayout.INDENT + output.symbols().of(threshold.verdict()) + " " + LogReport.line(threshold)));
        }
        output.printPath("report", page);
    }
}
