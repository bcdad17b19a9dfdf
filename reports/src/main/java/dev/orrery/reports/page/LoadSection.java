package dev.orrery.reports.page;

import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.figure.PlotFigure;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.series.HistoryPlots;
import dev.orrery.reports.series.RunPlots;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.text.OperationFormat;
import dev.orrery.scenarios.folder.SavedRun;
import dev.orrery.scenarios.result.AttemptFigures;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.request.RequestCounts;
import java.util.List;
import java.util.Objects;

/** Section with the throughput, latency and errors that clients saw. */
final class LoadSection {
    private LoadSection() {}

    /** The maximum number of operations that are listed one by one instead of summed up in charts. */
    static final int MAX_LISTED = 12;

    static void write(Markup page, SavedRun run) {
        RunResult result = run.result();
        if (!run.history().operations().isEmpty()
                && run.history().size() <= MAX_LISTED
                && result.requests().counts().neverSent() == 0) {
            operations(page, run);
            return;
        }
        HistoryPlots plots = HistoryPlots.of(run);
        Plot latency = plots.latency();
        Section.open(page, "load", "Throughput and latency");
        RunPlots.requests(result).ifPresent(plot -> Section.chart(page, plot));
        if (result.requests().counts().ok() < result.requests().counts().decided()
                && !result.requests().latency().equals(result.latency())) {
            page.element("h3", "Latency of all requests");
            percentiles(page, result.requests().latency());
            Section.note(
                    page,
                    "A request without success counts with the time that it waited. Thresholds use these values.");
        }
        if (!latency.hasData()) {
            Section.note(page, "No operation completed, so there is no chart.");
        } else {
            Section.chart(page, plots.throughput());
            Section.chart(page, latency);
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
                Section.figure(page, PlotFigure.of(percentiles, Figure.HALF_WIDTH));
                page.close();
            }
            percentiles(page, result.latency());
            page.close().line();
        }
        zones(page, run, plots);
        RunPlots.attempts(result).ifPresent(plot -> {
            Section.chart(page, plot);
            Section.note(page, attempts(Objects.requireNonNull(result.attempts())));
        });
        page.close().line();
    }

    /** Writes a table of all operations. */
    private static void operations(Markup page, SavedRun run) {
        Section.open(page, "load", "Operations");
        Section.openTable(page, "Operation", "Invoked at#", "Took#", "Reason");
        for (Operation operation : run.history().operations()) {
            boolean isOpen = operation.completedAt() == Operation.NEVER;
            page.open("tr");
            Section.name(page, OperationFormat.brief(operation));
            Section.number(page, Format.time(operation.invokedAt()));
            Section.number(page, isOpen ? "" : Format.duration(operation.completedAt() - operation.invokedAt()));
            Section.cell(page, operation.error() == null ? "" : operation.error());
            page.close().line();
        }
        Section.closeTable(page);
        page.close().line();
    }

    private static String attempts(AttemptFigures attempts) {
        long all = attempts.operations() + attempts.retries();
        return Format.count(attempts.operations()) + " operations took " + Format.count(all) + " attempts, of which "
                + attempts.retryPercent() + "% were retries. The maximum for one operation was "
                + Format.count(attempts.most()) + ".";
    }

    /** Writes what the clients of each zone experienced. */
    private static void zones(Markup page, SavedRun run, HistoryPlots plots) {
        List<ZoneFigures> zones = run.result().zones();
        if (zones.isEmpty()) {
            return;
        }
        page.element("h3", "By client zone").line();
        Section.openTable(
                page, "Zone", "Clients#", "Median#", "99 %#", "Ok#", "Failed#", "Unknown#", "Longest outage#");
        for (ZoneFigures zone : zones) {
            LatencyFigures latency = zone.requests().latency(LatencyFigures.ALL).orElse(null);
            RequestCounts counts = zone.requests().counts();
            long outage =
                    zone.outages().stream().mapToLong(Outage::length).max().orElse(0);
            page.open("tr");
            Section.name(page, zone.zone());
            Section.number(page, Format.count(zone.clients()));
            Section.number(page, latency == null ? "none" : Format.duration(latency.p50()));
            Section.number(page, latency == null ? "none" : Format.duration(latency.p99()));
            Section.number(page, Format.count(counts.ok()));
            Section.number(page, Format.count(counts.failedOrLate()));
            Section.number(page, Format.count(counts.unknown()));
            Section.number(page, outage == 0 ? "none" : Format.duration(outage));
            page.close().line();
        }
        Section.closeTable(page);
        Plot byZone = plots.byZone();
        if (byZone.hasData()) {
            Section.chart(page, byZone);
        }
    }

    private static void percentiles(Markup page, List<LatencyFigures> rows) {
        if (rows.isEmpty()) {
            return;
        }
        Section.openTable(page, "", "Count#", "Median#", "90 %#", "99 %#", "99.9 %#", "Max#", "Mean#");
        for (LatencyFigures latency : rows) {
            page.open("tr");
            Section.name(page, latency.f());
            Section.number(page, Format.count(latency.count()));
            Section.number(page, Format.duration(latency.p50()));
            Section.number(page, Format.duration(latency.p90()));
            Section.number(page, Format.duration(latency.p99()));
            Section.number(page, Format.duration(latency.p999()));
            Section.number(page, Format.duration(latency.max()));
            Section.number(page, Format.duration(latency.mean()));
            page.close().line();
        }
        Section.closeTable(page);
    }
}
