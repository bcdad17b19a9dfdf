package dev.orrery.scenarios.compare;

import dev.orrery.reports.page.HtmlTable;
import dev.orrery.reports.page.PageFrame;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The page of a comparison: the result for each variant, the curves, and all measures. */
public final class ComparisonPage {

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
        for (Comparison.Failure failure : comparison.failures()) {
            written.page.command(
                    "First failure of " + VariedValue.label(failure.variant(), comparison.variants()),
                    reproduceFailure.apply(failure));
        }
        written.page.command("Reproduce", reproduce);
        comparison.means().ifPresent(written.page::section);
        written.page.section("charts", "Charts");
        written.page.charts(comparison.plots());
        written.page.note("A request that timed out counts with the time that it waited, which is a lower bound.");
        written.addValues();
        comparison.results().forEach(written::addMetrics);
        written.addMethod();
        return written.page.html();
    }

    private void addResults() {
        page.verdict(
                comparison.verdict(),
                switch (comparison.verdict()) {
                    case PASS -> "all runs passed";
                    case FAIL ->
                        comparison.failures().size() + " of "
                                + comparison.variants().size() + " variants failed";
                    case INCONCLUSIVE -> comparison.verdict().word();
                });
        page.headline(comparison.best().heading() + ": " + comparison.best().sentence() + ".");
        Table table = comparison.table();
        List<String> results = comparison.resultColumn(UnaryOperator.identity());
        List<Variant> leaders = comparison.best().leaders();
        HtmlTable.of(table)
                .markup("result", (cell, row) -> {
                    int index = table.rows().indexOf(row);
                    if (leaders.equals(List.of(comparison.variants().get(index)))) {
                        cell.element("span", "best", "class", "badge best").text(" ");
                    }
                    cell.text(results.get(index));
                })
                .write(page.lead(table.name(), table.title()));
        String ending = comparison.ending().words();
        page.note("Each variant ran with the same " + Format.count(comparison.done()) + " of the seeds "
                + comparison.seeds()
                + (ending.isEmpty() ? "." : ". The comparison was " + ending + "."));

        comparison.warnings().forEach(page::warning);
        comparison.notes().forEach(page::note);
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

    private void addMetrics(VariantResult result) {
        page.folded(
                "variant-" + comparison.variants().indexOf(result.variant()),
                result.metrics().title());
        page.table(result.metrics());
    }

    private void addMethod() {
        page.folded("method", "Method");
        for (String line : List.of(
                "Each metric is measured in every run, and is compared by its mean over the seeds. The difference"
                        + " is the mean of the per-seed differences. Differences in latency, throughput and messages"
                        + " are in percent of the baseline. Differences between percentages are in percentage points (pp).",
                "The interval contains the true difference with 95% confidence (bootstrap over the seeds, "
                        + Format.count(PairedDifference.SAMPLES) + " samples).",
                "The first rank with a significant difference that matters decides: checks, thresholds, the metrics that they limit, service, and latency and outages. Internal metrics name no winner.",
                "A margin is the part of a limit that the worst seed left unused. For answered >= 99%, it is the part of the other 1%. If variants trade one limit against another, the variant whose smallest margin is the largest is the best.",
                "A difference is significant at the 5% level across the ranked metrics of two variants"
                        + " (paired randomization test with Holm's correction). It is marked"
                        + " “perhaps” if it is significant only for that metric alone. About 1 in 20 such tests"
                        + " finds a difference where there is none.",
                "“No difference found” does not prove that there is none. The interval shows how large it could be,"
                        + " and more seeds narrow the interval.")) {
            page.markup().element("p", line).line();
        }
    }
}
