package dev.orrery.reports.latency;

import dev.orrery.reports.page.PageFrame;
import dev.orrery.reports.plot.Table;
import dev.orrery.scenarios.result.RunResult;
import java.util.List;

/** The HTML form of a {@link LogReport}. */
final class LogPage {
    private static final int MAX_ROWS = 50;

    private LogPage() {}

    static String html(LogReport report, String command) {
        PageFrame page = new PageFrame("Latency report", report.title());
        page.headline(report.findings().get(0));
        if (!report.thresholds().isEmpty()) {
            page.verdict(report.verdict(), report.verdict().word());
        }

        for (RunResult.Threshold threshold : report.thresholds()) {
            page.check(threshold.verdict(), LogReport.line(threshold));
        }
        report.plots().stream().limit(1).forEach(page::mainChart);
        report.facts().forEach(fact -> page.tile(fact.name(), fact.value(), fact.detail()));

        if (report.findings().size() > 1) {
            page.lead("findings", "More findings");
            page.list(report.findings().stream().skip(1));
        }
        List<Table> tables = report.tables().apply(MAX_ROWS);
        tables.stream().limit(1).forEach(page::lead);
        report.notes().forEach(note -> page.note("Note: " + note + "."));
        if (report.plots().size() > 1) {
            page.section("charts", "More charts");
            report.plots().stream().skip(1).forEach(page::chart);
        }
        tables.stream().skip(1).forEach(page::section);
        page.folded("method", "How this was measured");
        page.list(report.sources().stream()
                .map(source -> source.name() + ": " + source.format() + " (" + source.times() + ")"));
        page.note(
                "p99 is the latency that 99% of the requests did not exceed. Each latency is the larger of its values for all requests"
                        + " and for the successes, so that quick rejections do not make a service look fast."
                        + " Concurrency is the mean number of requests in progress. A server's load is its number of requests"
                        + " divided by the mean of its pool, regardless of weights.");
        page.command("Reproduce", command);
        return page.html();
    }
}
