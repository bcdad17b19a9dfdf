package dev.orrery.scenarios.compare;

import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.page.HtmlTable;
import dev.orrery.reports.page.PlainPage;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.compare.Comparison.Difference;
import dev.orrery.scenarios.compare.Comparison.Result;
import java.util.List;
import java.util.function.Function;

/** The page of a comparison: the result for each variant, the curves, and all measures. */
public final class ComparisonPage {
    private final Comparison comparison;
    private final PlainPage page;

    private ComparisonPage(Comparison comparison) {
        this.comparison = comparison;
        page = new PlainPage(
                "Comparison of " + comparison.baseline().subject().scenario().name());
    }

    /**
     * Returns the page as an HTML document.
     *
     * @param reproduce the command that repeats the comparison
     * @param reproduceFailure returns the command that reproduces a failure
     */
    public static String of(
            Comparison comparison, String reproduce, Function<Comparison.Failure, String> reproduceFailure) {
        ComparisonPage written = new ComparisonPage(comparison);
        written.addResults();
        written.addFailures(reproduceFailure);
        written.page.markup().line().open("div", "class", "side-by-side");
        written.page.pictures(comparison.plots(), Figure.HALF_WIDTH);
        written.page.markup().close().line();
        written.addValues();
        comparison.variants().stream().skip(1).forEach(written::addMeasures);
        written.addMethod(reproduce);
        return written.page.end();
    }

    private void addResults() {
        page.section("result", "Compared with " + comparison.baseline().name());
        new HtmlTable<>(comparison.results())
                .markup("Variant", (cell, result) -> code(cell, result.variant().name()))
                .text("Result", Result::words)
                .text("Better", result -> Result.list(result.better()))
                .text("Worse", result -> Result.list(result.worse()))
                .text("Other differences", result -> Result.list(result.other()))
                .write(page.markup());
        page.note("Each variant ran with the same " + Format.count(comparison.done()) + " of the seeds "
                + comparison.seeds()
                + (comparison.done() < comparison.seeds().count() ? ". The comparison stopped early." : "."));
        comparison.warnings().forEach(warning -> page.note("Warning: " + warning + "."));
        comparison.notes().forEach(page::note);
        page.endSection();
    }

    private void addFailures(Function<Comparison.Failure, String> reproduce) {
        if (!comparison.failures().isEmpty()) {
            page.section("failures", "Failures");
            new HtmlTable<>(comparison.failures())
                    .markup(
                            "Variant",
                            (cell, failure) -> code(cell, failure.variant().name()))
                    .count("Seeds", Comparison.Failure::seeds)
                    .markup("First seed", (cell, failure) -> code(cell, reproduce.apply(failure)))
                    .write(page.markup());
            page.endSection();
        }
    }

    /** Adds a chart of each measure over the value that was varied. */
    private void addValues() {
        List<Plot> plots = MeasureCurves.of(comparison);
        if (!plots.isEmpty()) {
            page.section("by-value", "By value");
            page.markup().open("div", "class", "side-by-side");
            page.pictures(plots, Figure.HALF_WIDTH);
            page.markup().close().line();
            page.endSection();
        }
    }

    private void addMeasures(Variant variant) {
        page.section("variant-" + comparison.variants().indexOf(variant), variant.name());
        new HtmlTable<>(comparison.of(variant))
                .name("Metric", row -> row.measure().name())
                .text("Result", Difference::words)
                .number("Baseline", Difference::baselineValue)
                .number("Variant", Difference::variantValue)
                .number("Difference", Difference::size)
                .number("95% interval", Difference::interval)
                .write(page.markup());
        page.endSection();
    }

    private void addMethod(String reproduce) {
        page.section("method", "Method");
        for (String line : List.of(
                "Each metric is measured in every run, and the table shows its mean over the seeds. The difference"
                        + " is the mean of the per-seed differences. Differences in latency, throughput and messages"
                        + " are in percent of " + comparison.baseline().name()
                        + ". Differences between percentages are in percentage points (pp).",
                "The interval contains the true difference with 95% confidence (bootstrap over the seeds, "
                        + Format.count(PairedDifference.SAMPLES) + " samples).",
                "A difference is reported if it is statistically significant at the 5% level across all metrics and"
                        + " variants in this report (paired randomization test with Holm's correction). It is marked"
                        + " “perhaps” if it is significant only for that metric alone. About 1 in 20 such tests"
                        + " finds a difference where there is none.",
                "“No difference found” does not prove that there is none. The interval shows how large it could be,"
                        + " and more seeds narrow the interval.")) {
            page.markup().element("p", line).line();
        }
        page.markup().element("pre", reproduce).line();
        page.endSection();
    }

    private static void code(Markup cell, String text) {
        cell.element("code", text, "class", "long");
    }
}
