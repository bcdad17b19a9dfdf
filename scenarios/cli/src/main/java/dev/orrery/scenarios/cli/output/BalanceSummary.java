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
import java.util.List;
import java.util.stream.IntStream;

/** The terminal summary of a load-balance report. */
public record BalanceSummary(BalanceReport report, CommandOutput output) {
    private static final int MAX_NODES = 32;
    private static final int BEST_ALGORITHMS = 3;

    /** Prints the summary, or only its conclusion if the output is quiet. */
    public void print(Path page) {
        StatusSymbols symbols = output.symbols();
        SimulationReport simulation = report.simulation();
        List<String> lines = new ArrayList<>();
        if (!output.quiet()) {
            lines.addAll(simulation == null ? details() : details(simulation));

            for (Table table : report.trafficTables()) {
                lines.addAll(TextLayout.table(table.columns(), table.rows(), 1));
                lines.add("");
            }
        }
        (simulation == null ? List.of(report.headline()) : simulation.headlines())
                .forEach(line -> lines.add(symbols.strong(line)));
        if (!output.quiet() && simulation == null) {
            lines.addAll(TextLayout.field("advice", report.recommendation(), Math.min(110, Terminal.columns())));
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
        if (simulation != null) {
            lines.add(TextLayout.field(
                    "scenario", page.resolveSibling(SimulationReport.SCENARIO).toString()));
        }
        lines.add(TextLayout.field("report", page.toString()));
        output.print(lines);
    }

    private List<String> heading(String subject) {
        List<String> lines = new ArrayList<>(List.of("balance  " + subject));
        TextLayout.addField(lines, "input", report.notes());
        TextLayout.addField(lines, "assumed", report.assumptions());
        return lines;
    }

    private List<String> details(SimulationReport simulation) {
        List<String> lines = heading(simulation.subject());
        simulation.basis().forEach((name, texts) -> TextLayout.addField(lines, name, texts));
        lines.add("");
        lines.addAll(TextLayout.table(
                simulation.table().columns(), simulation.table().rows(), 3));
        lines.add("");
        return lines;
    }

    private List<String> details() {
        List<String> lines = heading(report.subject());
        lines.add("");

        if (!report.placesKeys()) {
            return lines;
        }
        Table nodes = report.nodes(output.verbose() ? Integer.MAX_VALUE : MAX_NODES);
        lines.addAll(TextLayout.table(nodes.columns(), nodes.rows(), 1));
        if (nodes.rows().size() < report.nodeCount()) {
            lines.add(TextLayout.INDENT + "and "
                    + Format.count(report.nodeCount() - nodes.rows().size())
                    + " with less load; --verbose lists them");
        }
        lines.add("");
        lines.addAll(
                TextLayout.table(report.balance().columns(), report.balance().rows(), 1));
        lines.add("");
        report.findings().forEach((name, texts) -> TextLayout.addField(lines, name, texts));
        lines.add("");
        Table algorithms = report.algorithms();
        if (!algorithms.rows().isEmpty()) {
            List<List<String>> rows = IntStream.range(0, algorithms.rows().size())
                    .filter(rank -> output.verbose()
                            || rank < BEST_ALGORITHMS
                            || algorithms.rows().get(rank).get(2).matches("(current|assumed).*"))
                    .mapToObj(algorithms.rows()::get)
                    .toList();
            lines.addAll(TextLayout.table(algorithms.columns(), rows, 3));
            lines.add("");
        }
        return lines;
    }
}
