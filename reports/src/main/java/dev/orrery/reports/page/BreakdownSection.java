package dev.orrery.reports.page;

import dev.orrery.reports.figure.PlotFigure;
import dev.orrery.reports.series.BreakdownPlots;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.RunResult;
import java.util.ArrayList;
import java.util.List;

/** The section that splits the median, the 99th percentile and the mean latency into their causes. */
final class BreakdownSection {
    private BreakdownSection() {}

    static void write(Markup page, RunResult result) {
        BreakdownPlots.of(result).ifPresent(plot -> {
            Section.open(page, "breakdown", plot.title());
            Section.figure(page, PlotFigure.of(plot));
            table(page, result);
            Section.note(page, note(result));
            page.close().line();
        });
    }

    private static void table(Markup page, RunResult result) {
        List<LatencyBreakdown> columns = result.breakdown();
        List<String> headings = new ArrayList<>(List.of("Part"));
        columns.forEach(column -> headings.add(column.statistic() + "#"));
        headings.add("What happened");
        Section.openTable(page, headings.toArray(String[]::new));
        for (String part : BreakdownPlots.parts(result)) {
            page.open("tr");
            Section.cell(page, part);
            columns.forEach(column -> Section.number(
                    page,
                    column.causes().getOrDefault(part, 0L) == 0
                            ? "–"
                            : Format.duration(column.causes().getOrDefault(part, 0L))));
            Section.cell(page, LatencyBreakdown.descriptions().getOrDefault(part, ""));
            page.close().line();
        }
        page.open("tr").open("td").element("strong", "total").close();
        columns.forEach(column -> Section.number(page, Format.duration(column.total())));
        Section.cell(page, "");
        page.close().line();
        page.open("tr");
        Section.cell(page, "operations averaged");
        columns.forEach(column -> Section.number(page, Format.count(column.operations())));
        Section.cell(page, "");
        page.close().line();
        Section.closeTable(page);
    }

    private static String note(RunResult result) {
        StringBuilder note =
                new StringBuilder("The breakdown follows each operation's critical path. A percentile averages the"
                        + " operations whose latency is closest to it, and the mean covers all successful"
                        + " operations after the warm-up.");
        for (LatencyBreakdown each : result.breakdown()) {
            each.queueCause()
                    .ifPresent(
                            cause -> note.append(" At the " + each.statistic() + ", operations were " + cause + "."));
        }
        return note.toString();
    }
}
