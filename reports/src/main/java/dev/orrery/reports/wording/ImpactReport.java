package dev.orrery.reports.wording;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.plot.TableBuilder;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.result.Harm;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.WaitShare;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables of what a run's clients experienced, for the terminal and the HTML report. */
public final class ImpactReport {
    /** The maximum number of periods with faults in the HTML report. */
    public static final int PAGE_ROWS = 16;

    /** The percentage of a period's waits below which a place is not listed. */
    private static final int MIN_PERCENT = 5;

    private static final Comparator<ImpactPeriod> BY_HARM = Comparator.comparingLong(ImpactPeriod::missed)
            .thenComparingLong(period -> Optional.ofNullable(period.unavailable())
                    .map(Measured::nanos)
                    .orElse(0L))
            .thenComparingLong(ImpactPeriod::slow)
            .thenComparing(ImpactPeriod::effective)
            .reversed();

    private final RunResult result;
    private final ImpactTable impact;

    /** The periods that have their own rows, in the order of time. */
    private final List<ImpactPeriod> shown;

    private final List<ImpactPeriod> others;

    /** Arranges a run's periods in at most a number of rows with faults. The periods with the least harm share the last row. */
    public ImpactReport(RunResult result, int maxRows) {
        this.result = result;
        impact = result.impact();
        List<ImpactPeriod> faulty =
                impact.periods().stream().skip(1).sorted(BY_HARM).toList();
        int own = faulty.size() > maxRows ? maxRows - 1 : faulty.size();
        others = faulty.subList(own, faulty.size());
        shown = Stream.concat(
                        impact.periods().stream()
                                .limit(1)
                                .filter(period ->
                                        faulty.isEmpty() || period.requests().due() > 0),
                        faulty.stream().limit(own).sorted(Comparator.comparingLong(ImpactPeriod::from)))
                .toList();
    }

    /** Returns the main table, whose columns are metrics that a threshold can limit. A column without a value is omitted. */
    public Table periods(boolean isDetailed) {
        List<ImpactRow> rows = rows(isDetailed);
        TableBuilder<ImpactRow> table = new TableBuilder<>(rows)
                .column("period", ImpactRow::title)
                .column(
                        "requests",
                        row -> row.instead().isEmpty()
                                ? Format.count(row.requests().due())
                                : row.instead())
                .columnIfAny(
                        "answered",
                        row -> MetricKind.ANSWERED.of(row.requests()).map(MetricKind.Unit.PERCENT::rounded));
        if (isDetailed) {
            table.columnIfAny(
                    "slow",
                    row -> Optional.ofNullable(row.period())
                            .filter(period -> period.slow() > 0)
                            .map(period -> Format.count(period.slow())));
        }
        // Standbys of a leader election are meant to wait, and a job sends nothing between its periods.
        if (result.lock() == null) {
            if (impact.periods().size() == 1) {
                table.columnIfAny(impact.heading("p50"), row -> text(row.p50()));
            }
            table.columnIfAny(impact.heading("p99"), row -> text(row.p99()));
        }
        table.columnIfAny("unavailable", row -> text(row.unavailable()));
        table.columnIfAny("hit-rate", row -> Optional.ofNullable(row.period()).map(ImpactPeriod::hitRate));
        shown.stream()
                .flatMap(period -> period.successions().keySet().stream())
                .distinct()
                .forEach(role -> table.columnIfAny(
                        "new " + role + " after",
                        row -> Optional.ofNullable(row.period())
                                .flatMap(period -> text(period.successions().get(role)))));
        return table.build("impact", "Requests by period");
    }

    private List<ImpactRow> rows(boolean isDetailed) {
        int width = shown.stream()
                .filter(period -> !period.faults().isEmpty())
                .mapToInt(period -> period.span().length())
                .max()
                .orElse(0);
        List<ImpactRow> rows = new ArrayList<>();
        for (ImpactPeriod period : shown) {
            rows.add(ImpactRow.of(period, width, result));
            if (isDetailed) {
                period.parts()
                        .forEach((part, counts) -> rows.add(ImpactRow.ofCounts(
                                "  " + part, counts, period.zoneOutages().get(part))));
            }
        }
        if (!others.isEmpty()) {
            rows.add(ImpactRow.ofOthers(others));
        }
        if (result.zones().size() > 1) {
            result.zones().forEach(zone -> rows.add(ImpactRow.of(zone, result)));
        }
        return rows;
    }

    private static Optional<String> text(@Nullable Measured time) {
        return Optional.ofNullable(time).map(Measured::text);
    }

    /** Returns the outages of all clients and of single zones, in the order of time. */
    public List<Outage> outages() {
        return ZoneOutages.andOverall(result).stream()
                .sorted(Comparator.comparingLong(Outage::from))
                .toList();
    }

    /** Returns the table of the {@link #outages}. */
    public Table outageTable() {
        return new TableBuilder<>(outages())
                .column("outage from", outage -> Durations.brief(outage.from()))
                .column("unavailable", outage -> impact.outage(outage.length()).text())
                .columnIfAny("for", outage -> Optional.of(outage.scope()).filter(scope -> !scope.isEmpty()))
                .columnIfAny("ended", outage -> Optional.of(outage.end()).filter(end -> !end.isEmpty()))
                .build("outages", "Outages");
    }

    /** Returns, by period, where the failed and slow requests waited. The largest share is first. */
    public Map<ImpactPeriod, List<WaitShare>> waits() {
        Map<ImpactPeriod, List<WaitShare>> waits = new LinkedHashMap<>();
        for (ImpactPeriod period : shown) {
            Harm harm = period.harm();
            if (harm != null && WaitShare.total(harm.waits()) > 0) {
                waits.put(period, harm.waits());
            }
        }
        return waits;
    }

    /** Returns the table of the {@link #waits}. */
    public Table waitTable() {
        List<List<String>> rows = new ArrayList<>();
        waits().forEach((period, shares) -> {
            long total = WaitShare.total(shares);
            shares.stream()
                    .filter(share -> 100 * share.weight() >= MIN_PERCENT * total)
                    .forEach(share -> rows.add(List.of(
                            period.span(),
                            share.kind().label(),
                            share.node() + (share.role().isEmpty() ? "" : " (" + share.role() + ")"),
                            share.timer(),
                            Math.round(100.0 * share.weight() / total) + "%")));
        });
        return new Table(
                "waits",
                "Where failed and slow requests waited",
                List.of("waits in", "place", "node", "ended by timer", "share"),
                rows);
    }

    /** Returns the table of what the system recorded. */
    public Table factTable() {
        return new TableBuilder<>(impact.facts())
                .column("recorded", Fact::what)
                .column("from", fact -> Durations.brief(fact.from()))
                .column("until", fact -> fact.until() == Long.MAX_VALUE ? "end" : Durations.brief(fact.until()))
                .build("facts", "Recorded facts");
    }
}
