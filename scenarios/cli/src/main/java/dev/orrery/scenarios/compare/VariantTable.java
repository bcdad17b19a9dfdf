package dev.orrery.scenarios.compare;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.plot.TableBuilder;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.compare.ComparedMeasure.Kind;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.Verdict;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The tables with a row for each variant. They start with a column for each key in which the variants differ. */
final class VariantTable {
    private final List<VariantRuns> all;
    private final Map<String, Function<Variant, String>> keys;

    VariantTable(List<VariantRuns> all) {
        this.all = all;
        keys = VariedValue.columns(all.stream().map(VariantRuns::variant).toList());
    }

    /** Returns the number of columns that name a variant. */
    int keyColumns() {
        return keys.size();
    }

    /** Returns the table of the thresholds, each with its worst seed. */
    Table limits(Limits limits) {
        TableBuilder<VariantRuns> table = start().column("runs", each -> status(each, RunFigures::verdict));
        for (Threshold limit : limits.all()) {
            table.column(
                    LimitResult.title(limit),
                    each -> each.limits().stream()
                            .filter(own -> own.limit().equals(limit))
                            .map(LimitResult::text)
                            .findFirst()
                            .orElse("-"));
        }
        return table.build("result", "Worst of " + seeds() + ", with its margin and seed");
    }

    /** Returns the table of some metrics, with their means over the seeds. */
    Table means(String name, List<ComparedMeasure> metrics) {
        TableBuilder<VariantRuns> table =
                start().column("checks", each -> status(each, run -> run.verdictOf(Kind.CHECK)));
        for (ComparedMeasure metric : metrics) {
            table.column(
                    metric.label(),
                    each -> Measured.mean(each.values(metric)).map(metric::cell).orElse("-"));
        }
        return table.build(name, "Means over " + seeds());
    }

    private TableBuilder<VariantRuns> start() {
        TableBuilder<VariantRuns> table = new TableBuilder<>(all);
        keys.forEach((key, value) -> table.column(key, each -> value.apply(each.variant())));
        return table;
    }

    private String seeds() {
        return Format.count(all.getFirst().runs().size(), "seed");
    }

    private static String status(VariantRuns variant, Function<RunFigures, Verdict> verdict) {
        List<Verdict> verdicts = variant.runs().stream().map(verdict).toList();
        long failed = Collections.frequency(verdicts, Verdict.FAIL);
        long unknown = Collections.frequency(verdicts, Verdict.INCONCLUSIVE);
        return failed > 0
                ? "fail in " + Format.count(failed)
                : unknown > 0 ? "unknown in " + Format.count(unknown) : "pass";
    }
}
