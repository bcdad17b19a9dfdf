package dev.orrery.reports.page;

import dev.orrery.reports.series.BreakdownPlots;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.wording.ImpactReport;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import java.util.List;

/** The main table of a run's report: the requests of each period, where they waited, and the recorded facts. */
final class ImpactSection {
    private ImpactSection() {}

    static void write(PageFrame frame, RunResult result, boolean hasViewer) {
        ImpactReport report = new ImpactReport(result, ImpactReport.Size.PAGE);
        List<Outage> outages = report.outages();
        if (report.table().isPresent()) {
            frame.lead(report.table().get());
            report.legend().forEach(line -> frame.note("In this table, " + line + "."));
        } else if (!outages.isEmpty() || !report.harmed().isEmpty()) {
            frame.lead("impact", "Failed and slow requests");
        }
        for (Outage outage : outages) {
            Markup page = frame.markup().open("p", "class", "note").text("Unavailable for ");
            if (hasViewer) {
                page.element("a", report.describe(outage), "href", "#t=" + outage.from());
            } else {
                page.text(report.describe(outage));
            }
            page.text(".").close();
        }
        report.otherOutages().ifPresent(frame::note);
        BreakdownPlots.waits(result).ifPresent(plot -> frame.beside(plot.title(), plot, () -> waits(frame, report)));
        if (!report.facts().isEmpty()) {
            frame.markup().element("h3", "Recorded facts");
            frame.list(report.facts().stream());
        }
    }

    private static void waits(PageFrame frame, ImpactReport report) {
        report.harmed().stream().filter(row -> !report.waits(row).isEmpty()).forEach(row -> {
            frame.markup().element("h3", row.title());
            frame.list(report.waits(row).stream());
        });
    }
}
