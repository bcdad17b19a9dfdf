package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.compare.Comparison;
import dev.orrery.scenarios.compare.Variant;
import dev.orrery.scenarios.compare.VariantResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.seeds.SeedRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The result of a comparison as text. */
public record ComparisonSummary(Comparison comparison, StatusSymbols symbols) {

    /** Returns the first line, which is known before the runs. */
    public static String heading(List<Variant> variants, SeedRange seeds, StatusSymbols symbols) {
        return RunSummary.heading(variants.get(0).subject(), "seeds " + seeds, symbols) + ", "
                + Format.count(variants.size(), "variant");
    }

    /** Returns the tables of all metrics. */
    public List<String> metrics() {
        List<String> lines = new ArrayList<>();
        for (VariantResult result : comparison.results()) {
            Table table = result.metrics();
            lines.add(TextLayout.INDENT + symbols.strong(table.title()));
            lines.addAll(TextLayout.table(table.columns(), table.rows(), 2));
            lines.add("");
        }
        return lines;
    }

    private static boolean fits(String line) {
        return TextLayout.fit(line, RunSummary.WIDTH).size() == 1;
    }

    /** Returns the table of variants, and the variant to choose. */
    public List<String> results() {
        Table table = comparison.table();
        List<String> rows = TextLayout.table(table.columns(), table.rows(), 2);
        List<String> results = comparison.resultColumn(this::styled);
        List<String> lines = new ArrayList<>();
        String title = TextLayout.INDENT + "(" + table.title().toLowerCase(Locale.ROOT) + ")";
        lines.addAll(fits(rows.get(0) + title) ? List.of(rows.get(0) + title) : List.of(title, rows.get(0)));
        for (int row = 1; row < rows.size(); row++) {
            String line = rows.get(row) + "  " + results.get(row - 1);
            lines.addAll(
                    fits(line)
                            ? List.of(line)
                            : List.of(rows.get(row), TextLayout.INDENT.repeat(3) + results.get(row - 1)));
        }
        comparison.notes().forEach(note -> lines.add(TextLayout.field("note", note)));
        lines.addAll(symbols.warnings(comparison.warnings()));
        if (comparison.verdict() == Verdict.INCONCLUSIVE) {
            lines.add(symbols.verdict(Verdict.INCONCLUSIVE)
                    + (comparison.isInterrupted()
                            ? "  the comparison was interrupted"
                            : comparison.restsOnGuess()
                                    ? "  a time was guessed"
                                    : "  some runs had no verdict; `orrery sweep` shows why"));
        }
        lines.add(symbols.strong(comparison.best().heading().toUpperCase(Locale.ROOT)) + "  "
                + comparison.best().sentence());
        return lines;
    }

    private String styled(String result) {
        return switch (result) {
            case "BETTER" -> symbols.success(result);
            case "WORSE" -> symbols.failure(result);
            default -> symbols.uncertain(result);
        };
    }
}
