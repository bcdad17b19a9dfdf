package dev.orrery.reports.page;

import dev.orrery.reports.series.BreakdownPlots;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The section that splits the median, the 99th percentile and the mean latency into their causes. */
final class BreakdownSection {
    private static final String TOTAL = "total";
    private static final String OPERATIONS = "operations averaged";

    private BreakdownSection() {}

    static void write(PageFrame frame, RunResult result) {
        BreakdownPlots.of(result).ifPresent(plot -> {
            Markup page = frame.section("breakdown", plot.title());
            frame.beside("", plot, () -> table(page, result));
            frame.note(BreakdownPlots.parts(result).stream()
                    .map(part -> part + ": " + LatencyBreakdown.descriptions().get(part))
                    .collect(Collectors.joining(" ")));
            frame.note(
                    "The breakdown follows each operation's critical path. A percentile averages the operations whose latency is closest to it, and the mean covers all successful operations after the warm-up.");
        });
    }

    private static void table(Markup page, RunResult result) {
        List<String> rows = new ArrayList<>(BreakdownPlots.parts(result));
        rows.addAll(List.of(TOTAL, OPERATIONS));
        HtmlTable<String> table = new HtmlTable<>(rows);
        table.markup("Part", (cell, row) -> {
            if (row.equals(TOTAL)) {
                cell.element("strong", row);
            } else {
                cell.text(row);
            }
        });
        result.breakdown().forEach(column -> table.number(column.statistic(), row -> value(column, row)));
        table.write(page);
    }

    private static String value(LatencyBreakdown column, String row) {
        long nanos = column.causes().getOrDefault(row, 0L);
        return switch (row) {
            case TOTAL -> Format.duration(column.total());
            case OPERATIONS -> Format.count(column.operations());
            default -> nanos == 0 ? "–" : Format.duration(nanos);
        };
    }
}
