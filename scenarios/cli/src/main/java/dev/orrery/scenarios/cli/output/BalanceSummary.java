package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.balance.BalanceReport;
import dev.orrery.reports.balance.LoadLimit;
import dev.orrery.reports.balance.SimulationReport;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.result.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The terminal summary of a load-balance report. By default it fits on one screen, and it always ends with the conclusion. */
public record BalanceSummary(BalanceReport report, CommandOutput output) {
    private static final int MAX_LINES = 20;

    /** The width for which lines are counted, unless the terminal is narrower. */
    private static final int WIDTH = 120;

    /** The rows that a table of nodes keeps if other lines need the space. */
    private static final int MIN_NODES = 5;

    /** Prints the summary, all tables if the output is verbose, or only the conclusion if it is quiet. */
    public void print(Path page) {
        SimulationReport simulation = report.simulation();
        List<String> ending = new ArrayList<>();
        if (simulation != null && (output.verbose() || output.quiet())) {
            ending.add(TextLayout.field(
                    "scenario", page.resolveSibling(SimulationReport.SCENARIO).toString()));
        }
        ending.add(TextLayout.field("report", page.toString()));
        ending.addAll(conclusion());
        if (!output.quiet()) {
            List<String> heading = List.of("balance  "
                    + (simulation == null ? report.subject() : simulation.text().subject()));
            output.print(heading);
            output.print(output.verbose() ? everything() : firstScreen(MAX_LINES - height(heading) - height(ending)));
        }
        output.print(ending);
    }

    private static int height(List<String> lines) {
        return lines.stream()
                .mapToInt(line -> TextLayout.fit(line, Math.min(WIDTH, Terminal.columns()))
                        .size())
                .sum();
    }

    private List<String> conclusion() {
        StatusSymbols symbols = output.symbols();
        SimulationReport simulation = report.simulation();
        List<String> lines = new ArrayList<>();
        if (simulation != null) {
            (output.quiet() || output.verbose()
                            ? simulation.text().headlines()
                            : simulation.text().conclusion())
                    .forEach(line -> lines.add(symbols.strong(line)));
        } else {
            lines.add(symbols.strong(report.headline()));
            if (!output.quiet()) {
                lines.addAll(TextLayout.field("advice", report.recommendation(), Math.min(110, Terminal.columns())));
            }
        }
        List<LoadLimit.Result> verdicts = report.verdicts();
        for (LoadLimit.Result verdict : verdicts) {
            lines.add(TextLayout.INDENT + symbols.of(verdict.verdict()) + " " + verdict.text());
        }
        if (report.verdict() == Verdict.INCONCLUSIVE) {
            lines.add(symbols.uncertain("INCONCLUSIVE") + "  " + report.uncertainty());
        } else if (!verdicts.isEmpty()) {
            lines.add(symbols.verdict(report.verdict()) + "  " + report.thresholdsMet());
        }
        return lines;
    }

    /** Returns the main table and the most important fields, as far as they fit into a number of lines. */
    private List<String> firstScreen(int room) {
        SimulationReport simulation = report.simulation();
        Map<String, List<String>> fields = new LinkedHashMap<>();
        if (simulation != null) {
            fields.put(
                    "fit",
                    simulation.text().basis().getOrDefault("fit", List.of()).stream()
                            .limit(1)
                            .toList());
            return withFields(cut(simulation.tables().whatIf(), room - 2), fields, room);
        } else if (!report.hitRates().isEmpty()) {
            fields.put("input", report.notes());
            List<String> tables = new ArrayList<>(lines(report.hitRates().getFirst(), 1));
            tables.add("");
            tables.addAll(lines(report.hitRates().getLast(), 1));
            return withFields(tables, fields, room);
        }
        if (report.placesKeys()) {
            List.of("changes", "failures", "uneven")
                    .forEach(name -> fields.put(name, report.findings().getOrDefault(name, List.of())));
        }
        fields.put("input", report.notes());
        int forTable = Math.min(room - 2, Math.max(MIN_NODES + 2, room - 2 - height(lines(fields))));
        int shown = report.nodeCount() < forTable ? report.nodeCount() : Math.max(1, forTable - 2);
        List<String> table = new ArrayList<>(lines(report.observed(shown).orElseGet(() -> report.nodes(shown)), 1));
        if (shown < report.nodeCount()) {
            table.add(TextLayout.INDENT + "and " + Format.count(report.nodeCount() - shown)
                    + " with less load; --verbose lists them");
        }
        return withFields(table, fields, room);
    }

    /** Returns the first rows of a table that fit into a number of lines. */
    private static List<String> cut(Table table, int room) {
        List<String> lines = lines(table, 1);
        if (lines.size() <= Math.max(room, MIN_NODES)) {
            return lines;
        }
        List<String> first = new ArrayList<>(lines.subList(0, Math.max(room, MIN_NODES) - 1));
        first.add(TextLayout.INDENT + "and " + (lines.size() - first.size()) + " more; --verbose lists them");
        return first;
    }

    /** Returns a table between blank lines, followed by each field for which there is room. */
    private static List<String> withFields(List<String> table, Map<String, List<String>> fields, int room) {
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(table);
        lines.add("");
        fields.forEach((name, values) -> {
            List<String> field = lines(Map.of(name, values));
            if (height(lines) + height(field) <= room) {
                lines.addAll(field);
            }
        });
        return lines;
    }

    private List<String> everything() {
        SimulationReport simulation = report.simulation();
        List<String> lines = new ArrayList<>();
        TextLayout.addField(lines, "input", report.notes());
        TextLayout.addField(lines, "assumed", report.assumptions());
        List<List<String>> parts = new ArrayList<>();
        if (simulation != null) {
            lines.addAll(lines(simulation.text().basis()));
            parts.add(lines(simulation.tables().all(), 3));
        } else if (report.placesKeys()) {
            parts.add(lines(report.nodes(Integer.MAX_VALUE), 1));
            parts.add(lines(report.balance(), 1));
            parts.add(lines(report.findings()));
            if (!report.algorithms().rows().isEmpty()) {
                parts.add(lines(report.algorithms(), 3));
            }
        }
        report.observed(Integer.MAX_VALUE).ifPresent(table -> parts.add(lines(table, 1)));
        report.hitRates().forEach(table -> parts.add(lines(table, 1)));
        for (List<String> part : parts) {
            lines.add("");
            lines.addAll(part);
        }
        lines.add("");
        return lines;
    }

    private static List<String> lines(Table table, int textColumns) {
        return TextLayout.table(table.columns(), table.rows(), textColumns);
    }

    private static List<String> lines(Map<String, List<String>> fields) {
        List<String> lines = new ArrayList<>();
        fields.forEach((name, texts) -> TextLayout.addField(lines, name, texts));
        return lines;
    }
}
