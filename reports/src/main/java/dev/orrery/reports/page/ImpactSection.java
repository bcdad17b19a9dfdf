package dev.orrery.reports.page;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.series.BreakdownPlots;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.wording.ImpactReport;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.time.Durations;
import java.util.Comparator;
import java.util.List;

/** The main table of a run's report: the requests of each period, where they waited, and the recorded facts. */
final class ImpactSection {
    private static final int MAX_OUTAGES = 10;
    private static final int MAX_ROWS = 200;

    private ImpactSection() {}

    static void write(PageFrame frame, RunResult result, boolean hasViewer) {
        ImpactReport report = new ImpactReport(result, ImpactReport.PAGE_ROWS);
        if (!result.impact().periods().isEmpty() || result.zones().size() > 1) {
            frame.lead(report.periods(/* isDetailed= */ true));
        }
        if (hasViewer && !report.outages().isEmpty()) {
            Markup page = frame.markup().open("p", "class", "note").text("Step through an outage:");
            report.outages().stream()
                    .sorted(Comparator.comparingLong(Outage::length).reversed())
                    .limit(MAX_OUTAGES)
                    .sorted(Comparator.comparingLong(Outage::from))
                    .forEach(outage -> page.text(" ")
                            .element("a", "at " + Durations.brief(outage.from()), "href", "#t=" + outage.from()));
            page.close();
        }
        BreakdownPlots.waits(result)
                .ifPresent(plot -> frame.beside(plot.title(), plot, () -> frame.table(report.waitTable())));
        for (Table details : List.of(report.outageTable(), report.factTable())) {
            if (!details.rows().isEmpty()) {
                frame.folded(details.name(), details.title());
                frame.table(new Table(
                        details.name(),
                        details.title(),
                        details.columns(),
                        details.rows().stream().limit(MAX_ROWS).toList()));
                if (details.rows().size() > MAX_ROWS) {
                    frame.note(
                            "result.json has all " + Format.count(details.rows().size(), "row") + ".");
                }
            }
        }
    }
}
