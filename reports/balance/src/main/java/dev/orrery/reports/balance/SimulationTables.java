package dev.orrery.reports.balance;

import dev.orrery.reports.balance.Prediction.Run;
import dev.orrery.reports.balance.Sheet.Kind;
import dev.orrery.reports.plot.Table;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The results of {@code balance --simulate} as rows, for tables, CSV and JSON. */
public final class SimulationTables {
    private final KnownResults known;
    private final PolicyComparison comparison;

    SimulationTables(KnownResults known) {
        this.known = known;
        comparison = known.comparison();
    }

    /** Returns a row for each condition and policy whose result is not withheld. */
    public Table all() {
        return sheet(comparison.results.stream()
                        .filter(row -> !known.isWithheld(row))
                        .toList())
                .table(Integer.MAX_VALUE);
    }

    Sheet<Prediction> sheet() {
        return sheet(comparison.results);
    }

    /** Returns a row for each single change: a fault, another server, the planned change, or another policy. */
    public Table whatIf() {
        return withResults(new Sheet<>("what-if", known.whatIfs()).text("what if", comparison::change))
                .table(Integer.MAX_VALUE);
    }

    /** Adds the columns that people read. */
    private Sheet<Prediction> withResults(Sheet<Prediction> sheet) {
        sheet.column(
                "maxOverMean",
                "max/mean",
                Kind.RATIO,
                row -> row.likely().responses().maxOverMean());
        if (comparison.caches != null) {
            sheet.text("hit rate", row -> row.hits().text())
                    .raw("hitRate", row -> row.hits().hitRate())
                    .raw("coldMisses", Prediction::cold)
                    .column("originLoad", "origin load", Kind.RATIO, this::originLoad);
        }
        return sheet.text("mean", row -> known.text(row, Run::mean))
                .text("p50", row -> known.text(row, Run::p50))
                .text("p99", row -> known.text(row, Run::p99))
                .column("errorRate", "error rate", Kind.FRACTION, comparison::errorRate);
    }

    private @Nullable Double originLoad(Prediction row) {
        List<OriginRequests.Point> curve = comparison.originLoad(row);
        return curve.isEmpty() ? null : (Double) curve.getLast().load();
    }

    private Sheet<Prediction> sheet(List<Prediction> rows) {
        Sheet<Prediction> sheet = new Sheet<>("simulation", rows)
                .column("condition", "condition", Kind.TEXT, Prediction::condition)
                .column("policy", "policy", Kind.TEXT, Prediction::policy)
                .column("note", "note", Kind.TEXT, row -> comparison.isOwn(row) ? "yours" : "")
                .raw("p50Nanos", row -> row.likely().p50())
                .raw("p99Nanos", row -> row.likely().p99())
                .raw("errors", row -> row.likely().errors())
                .raw("errorRate", comparison::errorRate)
                .raw("busiest", row -> row.likely().responses().mostLoaded())
                .raw("maxOverMean", row -> row.likely().responses().maxOverMean())
                .raw("p50LowNanos", row -> row.range(Run::p50).getMin())
                .raw("p50HighNanos", row -> row.range(Run::p50).getMax())
                .raw("p99LowNanos", row -> row.range(Run::p99).getMin())
                .raw("p99HighNanos", row -> row.range(Run::p99).getMax())
                .raw("lowerBound", row -> !comparison.pool.knowsCapacity() || known.movesKeys(row))
                .raw("overload", row -> row.overload().name().toLowerCase(Locale.ROOT))
                .raw("workersNeeded", Prediction::workersNeeded)
                .raw("withheld", known::isWithheld)
                .raw("upperBound", known::isUpperBound)
                .raw("meanNanos", row -> row.likely().mean())
                .raw("meanLowNanos", row -> row.range(Run::mean).getMin())
                .raw("meanHighNanos", row -> row.range(Run::mean).getMax());
        return withResults(sheet);
    }

    List<Map<String, @Nullable Object>> json() {
        return sheet().raw("set", this::set)
                .raw("originLoadOverTime", this::curve)
                .json();
    }

    private List<Map<String, @Nullable Object>> curve(Prediction row) {
        return new Sheet<>("origin-load", comparison.originLoad(row))
                .raw("nanos", OriginRequests.Point::nanos)
                .raw("originLoad", OriginRequests.Point::load)
                .json();
    }

    /** Returns the values that make the written scenario reproduce a row; null if it lacks the row's keys or warm caches. */
    private @Nullable List<String> set(Prediction row) {
        return comparison.caches != null || row.condition().equals(PolicyComparison.PLANNED)
                ? null
                : row.likely().set();
    }
}
