package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.compare.ComparedMeasure;
import dev.orrery.scenarios.compare.Comparison;
import dev.orrery.scenarios.compare.Comparison.Certainty;
import dev.orrery.scenarios.compare.Comparison.Difference;
import dev.orrery.scenarios.compare.Comparison.Result;
import dev.orrery.scenarios.compare.Variant;
import dev.orrery.scenarios.seeds.SeedRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The result of a comparison as text: a table for each variant, then its result in a line.
 *
 * <pre>
 *   system.nodes=3 compared with unchanged
 *   measure         result               baseline  variant  difference      95 % interval
 *   op-latency.p50  better                 5.81ms   5.12ms      -11.9%   -12.4% … -11.3%
 * BETTER  system.nodes=3, in 200 seeds
 *   better      op-latency.p50 -11.9%
 * </pre>
 */
public record ComparisonSummary(Comparison comparison, StatusSymbols symbols) {
    private static final int WIDTH = 100;
    private static final char NO_BREAK = '\u00A0';

    /** Returns the first line, which is known before the runs. */
    public static String heading(List<Variant> variants, SeedRange seeds, StatusSymbols symbols) {
        return RunSummary.heading(variants.get(0).subject(), "seeds " + seeds, symbols) + ", "
                + Format.count(variants.size(), "variant");
    }

    /** Returns a variant that failed, and in how many seeds. */
    public static String failure(Comparison.Failure failure) {
        return failure.variant().name() + ", in " + Format.count(failure.seeds(), "seed");
    }

    /**
     * Returns the tables.
     *
     * @param all whether to show all measures; otherwise only the main ones, and others with a difference
     */
    public List<String> tables(boolean all) {
        List<String> lines = new ArrayList<>();
        for (Variant variant :
                comparison.variants().subList(1, comparison.variants().size())) {
            List<String> heading = List.of("metric", "result", "baseline", "variant", "difference", "95% interval");
            List<List<String>> rows = comparison.of(variant).stream()
                    .filter(difference -> all || isShown(difference))
                    .map(ComparisonSummary::row)
                    .toList();
            lines.add("");
            lines.add(TextLayout.INDENT + symbols.strong(variant.name()) + " compared with "
                    + comparison.baseline().name());
            lines.addAll(TextLayout.table(heading, rows, 2));
        }
        lines.add("");
        return lines;
    }

    /** Returns whether a measure says more than the others: the latencies of single operations usually do not. */
    private static boolean isShown(Difference difference) {
        ComparedMeasure.Kind kind = difference.measure().kind();
        return kind.isMain()
                || (difference.certainty().compareTo(Certainty.ONE_RUN) >= 0
                        && kind != ComparedMeasure.Kind.OPERATION_LATENCY);
    }

    private static List<String> row(Difference difference) {
        return List.of(
                difference.measure().name(),
                difference.words(),
                difference.baselineValue(),
                difference.variantValue(),
                difference.size(),
                difference.interval());
    }

    /** Returns the result of each variant, and the measures in which it is better or worse than the baseline. */
    public List<String> results() {
        List<String> lines = new ArrayList<>(symbols.warnings(comparison.warnings()));
        for (Result result : comparison.results()) {
            lines.add(styled(result) + "  " + result.variant().name() + ", in "
                    + Format.count(comparison.done(), "seed"));
            add(lines, "better", result.better());
            add(lines, "worse", result.worse());
            add(lines, "other", result.other());
        }
        comparison.notes().forEach(note -> lines.add(TextLayout.field("note", note)));
        return lines;
    }

    private String styled(Result result) {
        String words = result.words().toUpperCase(Locale.ROOT);
        return switch (result.words()) {
            case "better" -> symbols.success(words);
            case "worse" -> symbols.failure(words);
            default -> symbols.uncertain(words);
        };
    }

    private static void add(List<String> lines, String name, List<Difference> differences) {
        if (!differences.isEmpty()) {
            // Lines are broken only between measures.
            String list = Result.list(differences).replace(' ', NO_BREAK).replace("," + NO_BREAK, ", ");
            TextLayout.field(name, list, WIDTH).forEach(line -> lines.add(line.replace(NO_BREAK, ' ')));
        }
    }
}
