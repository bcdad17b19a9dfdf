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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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
        comparison.means().ifPresent(table -> {
            lines.add(TextLayout.INDENT + symbols.strong(table.title()));
            lines.addAll(TextLayout.table(table.columns(), table.rows(), comparison.keyColumns() + 1));
            lines.add("");
        });
        return lines;
    }

    private static boolean fits(String line) {
        return TextLayout.fit(line, RunSummary.WIDTH).size() == 1;
    }

    /** Returns the table of variants, and the variant to choose. */
    public List<String> results() {
        Table table = comparison.table();
        List<List<String>> parts = parts(table);
        List<String> rows = parts.getLast();
        List<String> results = comparison.resultColumn(this::styled);
        List<String> lines = new ArrayList<>();
        String title = TextLayout.INDENT + "(" + table.title().toLowerCase(Locale.ROOT) + ")";
        boolean sharesLine = parts.size() == 1 && fits(rows.get(0) + title);
        lines.addAll(sharesLine ? List.of() : List.of(title));
        for (List<String> part : parts.subList(0, parts.size() - 1)) {
            lines.addAll(part);
            lines.add("");
        }
        lines.add(rows.get(0) + (sharesLine ? title : ""));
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

    /** Returns the lines of a table in as many parts as its width needs. Each part starts with the columns that name the variants. */
    private List<List<String>> parts(Table table) {
        List<List<String>> parts = new ArrayList<>();
        int from = comparison.keyColumns();
        while (from < table.columns().size()) {
            int until = table.columns().size();
            while (until > from + 1 && !part(table, from, until).stream().allMatch(ComparisonSummary::fits)) {
                until--;
            }
            parts.add(part(table, from, until));
            from = until;
        }
        return parts;
    }

    private List<String> part(Table table, int from, int until) {
        int keys = comparison.keyColumns();
        UnaryOperator<List<String>> cells =
                row -> Stream.concat(row.subList(0, keys).stream(), row.subList(from, until).stream())
                        .toList();
        return TextLayout.table(
                cells.apply(table.columns()),
                table.rows().stream().map(cells).toList(),
                from == keys ? keys + 1 : keys);
    }

    private String styled(String result) {
        return switch (result) {
            case "BETTER" -> symbols.success(result);
            case "WORSE" -> symbols.failure(result);
            default -> symbols.uncertain(result);
        };
    }
}
