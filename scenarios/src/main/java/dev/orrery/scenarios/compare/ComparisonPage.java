package dev.orrery.scenarios.compare;

import dev.orrery.reports.page.HtmlTable;
import dev.orrery.reports.page.PageFrame;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.compare.Comparison.Difference;
import dev.orrery.scenarios.compare.Comparison.Result;
import dev.orrery.scenarios.result.Verdict;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page of a comparison: the result for each variant, the curves, and all measures. */
public final class ComparisonPage {
    private static final int MAX_IN_HEADLINE = 4;

    private final Comparison comparison;
    private final PageFrame page;

    private ComparisonPage(Comparison comparison) {
        this.comparison = comparison;
        page = new PageFrame(
                "Comparison", comparison.baseline().subject().scenario().name());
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
        comparison.failures().stream()
                .limit(1)
                .forEach(first -> written.page.command("First failure", reproduceFailure.apply(first)));
        written.page.command("Reproduce", reproduce);
        written.page.section("charts", "Charts");
        written.page.charts(comparison.plots());
        written.addValues();
        comparison.variants().stream().skip(1).forEach(written::addMeasures);
        written.addMethod();
        return written.page.html();
    }

    private void addResults() {
        page.verdict(comparison.verdict(), "checks: " + comparison.verdict().word());
        List<Result> results = comparison.results();
        page.headline(results.stream()
                .limit(MAX_IN_HEADLINE)
                .map(result -> result.variant().name() + ": " + result.words())
                .collect(Collectors.joining("; ", "", results.size() > MAX_IN_HEADLINE ? "; …" : ".")));

        page.tile(
                "seeds",
                Format.count(comparison.done()),
                "for each of " + comparison.variants().size() + " variants");
        if (results.size() == 1) {
            Stream.concat(
                            results.get(0).worse().stream().limit(2),
                            results.get(0).better().stream().limit(2))
                    .forEach(row -> page.tile(
                            row.measure().name(),
                            row.size(),
                            row.words() + ": " + row.baselineValue() + " → " + row.variantValue()));
        }
        page.lead("result", "Compared with " + comparison.baseline().name());
        new HtmlTable<>(comparison.results())
                .markup(
                        "Variant",
                        (cell, result) -> cell.element("code", result.variant().name(), "class", "long"))
                .text("Result", Result::words)
                .text("Better", result -> Result.list(result.better()))
                .text("Worse", result -> Result.list(result.worse()))
                .text("Other differences", result -> Result.list(result.other()))
                .write(page.markup());
        page.note("Each variant ran with the same " + Format.count(comparison.done()) + " of the seeds "
                + comparison.seeds()
                + (comparison.done() < comparison.seeds().count() ? ". The comparison stopped early." : "."));

        comparison.warnings().forEach(page::warning);
        comparison.notes().forEach(page::note);
    }

    private void addFailures(Function<Comparison.Failure, String> reproduce) {
        for (Comparison.Failure failure : comparison.failures()) {
            page.check(Verdict.FAIL, failure.variant().name() + " in " + Format.count(failure.seeds(), "seed"));
            page.sectionCommand("First seed", reproduce.apply(failure));
        }
    }

    /** Adds a chart of each measure over the value that was varied. */
    private void addValues() {
        List<Plot> plots = MeasureCurves.of(comparison);
        // A line through two points shows no more than the table.
        if (!plots.isEmpty() && comparison.variants().size() > 2) {
            page.section("by-value", "By value");
            page.charts(plots);
        }
    }

    private void addMeasures(Variant variant) {
        String id = "variant-" + comparison.variants().indexOf(variant);
        Markup section = comparison.variants().size() == 2
                ? page.lead(id, "Metrics")
                : page.folded(id, "Metrics of " + variant.name());
        new HtmlTable<>(comparison.of(variant))
                .name("Metric", row -> row.measure().name())
                .column(
                        "Result",
                        false,
                        (cell, row) -> cell.element(
                                "td", row.words(), "class", row.isWorse() ? "fail" : row.isBetter() ? "pass" : ""))
                .number("Baseline", Difference::baselineValue)
                .number("Variant", Difference::variantValue)
                .number("Difference", Difference::size)
                .number("95% interval", Difference::interval)
                .write(section);
    }

    private void addMethod() {
        page.folded("method", "Method");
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
    }
}
