package dev.orrery.scenarios.compare;

import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.page.PlainPage;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.text.Format;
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
        page.table("Variant", "Result", "Better", "Worse", "Other differences");
        for (Result result : comparison.results()) {
            page.row()
                    .open("td")
                    .element("code", result.variant().name(), "class", "long")
                    .close();
            page.cell(result.words());
            page.cell(Result.list(result.better()));
            page.cell(Result.list(result.worse()));
            page.cell(Result.list(result.other()));
            page.endRow();
        }
        page.endTable();
        page.note("Each variant ran with the same " + Format.count(comparison.done()) + " of the seeds "
                + comparison.seeds()
                + (comparison.done() < comparison.seeds().count() ? ". The comparison stopped early." : "."));
        comparison.notes().forEach(page::note);
        page.endSection();
    }

    private void addFailures(Function<Comparison.Failure, String> reproduce) {
        if (!comparison.failures().isEmpty()) {
            page.section("failures", "Failures");
            page.table("Variant", "Seeds#", "First seed");
            for (Comparison.Failure failure : comparison.failures()) {
                page.row()
                        .open("td")
                        .element("code", failure.variant().name(), "class", "long")
                        .close();
                page.number(Format.count(failure.seeds()));
                page.markup()
                        .open("td")
                        .element("code", reproduce.apply(failure), "class", "long")
                        .close();
                page.endRow();
            }
            page.endTable();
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
        page.table("Metric", "Result", "Baseline#", "Variant#", "Difference#", "95% interval#");
        for (Difference difference : comparison.of(variant)) {
            page.row().open("td").element("code", difference.measure().name()).close();
            page.cell(difference.words());
            page.number(difference.measure().format(difference.figures().baseline()));
            page.number(difference.measure().format(difference.figures().variant()));
            page.number(difference.size());
            page.number(difference.interval());
            page.endRow();
        }
        page.endTable();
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
}
