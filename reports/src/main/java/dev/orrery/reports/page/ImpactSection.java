package dev.orrery.reports.page;

import dev.orrery.reports.series.BreakdownPlots;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.wording.ImpactReport;
import dev.orrery.reports.wording.RunWording;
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
        // A result from before 0.7.0 has no waits or facts, but a reason for each outage.
        boolean hasReasons = result.impact().slowFrom() == 0;
        for (Outage outage : hasReasons ? result.details().partialOutages() : List.<Outage>of()) {
            frame.note("Degraded: " + RunWording.partial(outage) + reason(outage));
        }
        for (Outage outage : outages) {
            Markup page = frame.markup().open("p", "class", "note").text("Unavailable for ");
            if (hasViewer) {
                page.element("a", report.describe(outage), "href", "#t=" + outage.from());
            } else {
                page.text(report.describe(outage));
            }
            page.text(hasReasons ? reason(outage) : ".").close();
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

    private static String reason(Outage outage) {
        return (outage.reason().isEmpty() ? "" : ": " + outage.reason())
                + (outage.end().isEmpty() ? "" : ". It ended " + outage.end()) + ".";
    }
}
