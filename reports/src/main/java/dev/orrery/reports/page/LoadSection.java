package dev.orrery.reports.page;

import dev.orrery.reports.figure.PlotFigure;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.series.HistoryPlots;
import dev.orrery.reports.series.RunPlots;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.text.OperationFormat;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.history.Operation;
import java.util.List;

/** Section with the throughput, latency and errors that clients saw. */
final class LoadSection {
    private LoadSection() {}

    /** The maximum number of operations that are listed one by one instead of summed up in charts. */
    private static final int MAX_LISTED = 12;

    static void write(PageFrame frame, SavedRun run) {
        RunResult result = run.result();
        if (!run.history().operations().isEmpty()
                && run.history().size() <= MAX_LISTED
                && result.requests().counts().neverSent() == 0) {
            operations(frame, run);
            return;
        }
        HistoryPlots plots = HistoryPlots.of(run);
        Plot latency = plots.latency();
        Markup page = frame.section("load", "Throughput and latency");
        RunPlots.requests(result).ifPresent(plot -> Section.chart(page, plot));
        if (result.requests().counts().ok() < result.requests().counts().decided()
                && !result.requests().latency().equals(result.latency())) {
            page.element("h3", "Latency of all requests");
            percentiles(page, result.requests().latency());
            Section.note(
                    page,
                    "A request without success counts with the time that it waited, which is a lower bound. Thresholds use these values.");
        }
        if (!latency.hasData()) {
            Section.note(page, "No operation completed, so there is no chart.");
        } else {
            frame.charts(List.of(plots.throughput(), latency));
            Section.note(
                    page,
                    "Latency is measured from the time a request was due, so it includes time spent"
                            + " waiting in the client.");
        }
        Plot percentiles = plots.percentiles();
        if (percentiles.hasData() || !result.latency().isEmpty()) {
            page.element("h3", percentiles.title());
            page.open("div", "class", "beside").line();
            if (percentiles.hasData()) {
                page.open("div");
                Section.figure(page, width -> PlotFigure.of(percentiles, width), Section.HALF);
                page.close();
            }
            percentiles(page, result.latency());
            page.close().line();
        }
        Plot byZone = plots.byZone();
        if (byZone.hasData()) {
            Section.chart(page, byZone);
        }
        RunPlots.attempts(result).ifPresent(plot -> {
            frame.folded("retries", "Retries");
            frame.chart(plot);
            frame.note("Attempts: " + RunWording.attempts(result.attempts()) + ".");
        });
    }

    /** Writes a table of all operations. */
    private static void operations(PageFrame frame, SavedRun run) {
        Markup page = frame.section("load", "Operations");
        new HtmlTable<>(run.history().operations())
                .name("Operation", OperationFormat::brief)
                .number("Invoked at", operation -> Format.time(operation.invokedAt()))
                .number(
                        "Took",
                        operation -> operation.completedAt() == Operation.NEVER
                                ? ""
                                : Format.duration(operation.completedAt() - operation.invokedAt()))
                .text("Reason", operation -> operation.error() == null ? "" : operation.error())
                .write(page);
    }

    private static void percentiles(Markup page, List<LatencyFigures> rows) {
        new HtmlTable<>(rows)
                .name("", LatencyFigures::f)
                .count("Count", LatencyFigures::count)
                .duration("p50", LatencyFigures::p50)
                .duration("p90", LatencyFigures::p90)
                .duration("p99", LatencyFigures::p99)
                .duration("p99.9", LatencyFigures::p999)
                .duration("Max", LatencyFigures::max)
                .duration("Mean", LatencyFigures::mean)
                .writeIfAny(page);
    }
}
