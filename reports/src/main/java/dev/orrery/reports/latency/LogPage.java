package dev.orrery.reports.latency;

import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.page.PlainPage;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.time.Durations;

/** The HTML form of a {@link LogReport}. */
final class LogPage {
    private static final int MAX_ROWS = 50;

    private LogPage() {}

    static String html(LogReport report, String command) {
        PlainPage page = new PlainPage(report.title());
        page.section("findings", report.findings().get(0));
        Markup markup = page.markup();
        page.list(report.findings().stream().skip(1));
        for (RunResult.Threshold threshold : report.thresholds()) {
            String verdict = threshold.verdict().word();
            markup.open("p")
                    .element("span", verdict, "class", "badge " + verdict)
                    .text(" " + threshold.name() + " " + threshold.limit() + ": "
                            + Durations.brief(threshold.value(), threshold.limit()))
                    .close();
        }
        markup.open("dl", "class", "tiles");
        report.facts().forEach(fact -> page.tile(fact.name(), fact.value(), fact.detail()));
        markup.close();
        report.notes().forEach(note -> page.note("Note: " + note + "."));
        page.endSection();
        page.pictures(report.plots(), Figure.WIDTH);
        report.tables().apply(MAX_ROWS).forEach(page::section);
        page.section("method", "How this was measured");
        page.list(report.sources().stream()
                .map(source -> source.name() + ": " + source.format() + " (" + source.times() + ")"));
        page.note(
                "p99 is the latency that 99% of the requests did not exceed. A failed request counts only if it took longer"
                        + " than the median successful request, so that quick rejections do not make a service look fast."
                        + " Concurrency is the mean number of requests in progress. A server's load is its number of requests"
                        + " divided by the mean of its pool, regardless of weights.");
        markup.element("pre", command);
        page.endSection();
        return page.end();
    }
}
