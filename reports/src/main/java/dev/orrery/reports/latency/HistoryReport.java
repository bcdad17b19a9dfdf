package dev.orrery.reports.latency;

import dev.orrery.reports.chart.PlotFiles;
import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.page.StudyPage;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.series.HistoryFaults;
import dev.orrery.reports.series.HistoryPlots;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.folder.Draft;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.OutputKind;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.history.TimedHistory;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.History;
import dev.orrery.sim.time.Durations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** The latency report of a recorded history: a summary for the terminal, an HTML report and chart files. */
public final class HistoryReport {
    private static final List<String> COLUMNS = List.of("operation", "ok", "p50", "p90", "p99", "p99.9", "max", "mean");
    private static final String NONE_SUCCEEDED = "no operation succeeded, so there are no percentiles";

    private final String name;
    private final TimedHistory recorded;
    private final History history;
    private final List<LatencyFigures> latencies;

    /** Creates the report, with the name that the output shows for the history. */
    public HistoryReport(String name, TimedHistory recorded) {
        this.name = ControlCharacters.escape(name);
        this.recorded = recorded;
        history = recorded.history();
        latencies = LatencyFigures.of(history);
    }

    /** Returns the lines for the terminal. */
    public List<String> summary() {
        List<String> lines = new ArrayList<>();
        lines.add(name + "  " + recorded.format().text() + ", " + extent());
        lines.add(TextLayout.field("timestamps", ControlCharacters.escape(recorded.timestamps())));
        ignoredFields().ifPresent(fields -> lines.add(TextLayout.field("ignored", fields)));
        lines.add(TextLayout.field("operations", RunWording.outcomes(OperationCounts.of(history), "  ")));
        coarseClock().ifPresent(remark -> lines.add(TextLayout.field("note", remark)));
        lines.addAll(
                latencies.isEmpty()
                        ? List.of(TextLayout.field("latency", NONE_SUCCEEDED))
                        : TextLayout.table(COLUMNS, rows(), 1));
        return lines;
    }

    /**
     * Writes the HTML report and the charts.
     *
     * @param command the command that writes them again
     * @return the path of the HTML report
     */
    public Path write(Path directory, String command) throws FolderException {
        List<Plot> plots =
                HistoryPlots.of(history, HistoryFaults.frame(history)).all();
        List<String> settings = List.of(
                "Format: " + recorded.format().text() + ". Timestamps: " + recorded.timestamps() + "."
                        + ignoredFields()
                                .map(fields -> " Ignored fields: " + fields + ".")
                                .orElse(""),
                "Percentiles cover the successful operations of the whole history, including any warm-up.");
        List<Table> tables = latencies.isEmpty()
                ? List.of()
                : List.of(new Table("latencies", "Latency of successful operations", COLUMNS, rows()));
        try (Draft draft = Draft.begin(directory, OutputKind.LATENCY)) {
            draft.write(
                    RunFolder.REPORT,
                    new StudyPage("Latency of " + name, headline(), command, settings, tables, plots).html());
            PlotFiles.write(draft, PlotFiles.of(plots, Figure.WIDTH));
            draft.replaceResult();
        }
        return directory.resolve(RunFolder.REPORT);
    }

    /** Returns the fields that were not read. If one of them has the outcomes, failures were counted as successes. */
    private Optional<String> ignoredFields() {
        return Optional.ofNullable(history.reading())
                .map(reading -> ControlCharacters.escape(String.join(", ", reading.ignored())))
                .filter(fields -> !fields.isEmpty());
    }

    /** Returns a remark about latencies of 0, which a logarithmic axis cannot show. */
    private Optional<String> coarseClock() {
        long zeros = history.operations().stream()
                .filter(operation -> operation.completedAt() == operation.intendedAt())
                .count();
        return zeros == 0
                ? Optional.empty()
                : Optional.of(
                        Format.count(zeros, "operation") + " took less than one tick of the clock. The charts show"
                                + " a latency of 0 at the lower end of the axis");
    }

    private String headline() {
        String latency = latencies.isEmpty()
                ? NONE_SUCCEEDED
                : "median " + Durations.brief(latencies.get(0).p50()) + ", p99 "
                        + Durations.brief(latencies.get(0).p99()) + ", maximum "
                        + Durations.brief(latencies.get(0).max());
        return extent() + ": " + RunWording.outcomes(OperationCounts.of(history), ", ") + ". Latency: " + latency + "."
                + coarseClock().map(remark -> " Note: " + remark + ".").orElse("");
    }

    private String extent() {
        return Format.count(history.size(), "operation") + " in " + Durations.brief(history.lastAt());
    }

    private List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        for (LatencyFigures each : latencies) {
            List<String> row = new ArrayList<>(List.of(each.f(), Format.count(each.count())));
            LongStream.of(each.p50(), each.p90(), each.p99(), each.p999(), each.max(), each.mean())
                    .forEach(nanos -> row.add(Durations.brief(nanos)));
            rows.add(row);
        }
        return rows;
    }
}
