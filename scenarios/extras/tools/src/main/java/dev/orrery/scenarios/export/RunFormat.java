package dev.orrery.scenarios.export;

import dev.orrery.reports.export.LatencyLog;
import dev.orrery.reports.export.MermaidDiagram;
import dev.orrery.reports.export.OperationTable;
import dev.orrery.reports.export.PercentileTable;
import dev.orrery.reports.export.PerfettoTrace;
import dev.orrery.reports.export.ShivizLog;
import dev.orrery.scenarios.replay.NotDeterministicException;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;

/**
 * Another tool's format for runs.
 *
 * @param name the name in lower case with hyphens, which differs from the names of all history formats
 * @param description the form of the text and the tools that read it, in one line
 */
public record RunFormat(String name, String description, Exporter exporter) {
    /** The code that writes a format. */
    @FunctionalInterface
    public interface Exporter {
        /**
         * Writes a run.
         *
         * @param out receives the text; the caller closes it
         * @throws UsageException if the format cannot express the run; then nothing was written
         * @throws NotDeterministicException if the run was repeated with another result than the recorded one
         */
        void write(ExportedRun run, Writer out) throws IOException, NotDeterministicException;
    }

    /** Returns all formats. */
    public static List<RunFormat> all() {
        return List.of(
                new RunFormat(
                        "mermaid",
                        "a sequence diagram of the messages that led to a violation: Mermaid, which renders on GitHub"
                                + " and GitLab",
                        new TraceFormat(MermaidDiagram::write)),
                new RunFormat(
                        "perfetto",
                        "JSON trace events with an arrow for each message: ui.perfetto.dev, about:tracing",
                        new TraceFormat(PerfettoTrace::write)),
                new RunFormat("shiviz", "a log with vector clocks: ShiViz", new TraceFormat(ShivizLog::write)),
                new RunFormat(
                        "csv",
                        "comma-separated values with one row per operation: spreadsheets, DuckDB, pandas",
                        (run, out) -> OperationTable.write(run.history(), out)),
                new RunFormat(
                        "hgrm",
                        "latencies by percentile in ms: HdrHistogram's plotter",
                        (run, out) -> PercentileTable.write(run.history(), out)),
                new RunFormat(
                        "hlog",
                        "latencies per second and operation type: HdrHistogram's log readers",
                        (run, out) -> LatencyLog.write(run.history(), run.name() + " seed " + run.seed(), out)),
                new RunFormat(
                        "tla",
                        "TLA+, a module with the steps of a run of Raft as in raft.tla, or of transactions as in TCommit.tla: TLC",
                        TlaModule::write));
    }

    /** Returns the format with this name. */
    public static Optional<RunFormat> named(String name) {
        return all().stream().filter(format -> format.name().equals(name)).findFirst();
    }

    /** Returns the names of all formats. */
    public static List<String> names() {
        return all().stream().map(RunFormat::name).toList();
    }
}
