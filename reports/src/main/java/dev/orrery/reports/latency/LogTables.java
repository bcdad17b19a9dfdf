package dev.orrery.reports.latency;

import dev.orrery.reports.plot.Labels;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.plot.TableBuilder;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The tables of a log's report, each with at most {@code maxRows} endpoints, servers or errors. */
record LogTables(LogAnalysis log, int maxRows) {
    private static final double MAX_NAME_PIXELS = 600;

    List<Table> all() {
        return Stream.of(
                        limited(endpoints(), maxRows + 1),
                        limited(servers(), maxRows),
                        limited(errors(), maxRows),
                        limited(runs(), maxRows))
                .filter(table -> !table.rows().isEmpty())
                .toList();
    }

    private Table endpoints() {
        List<RequestGroup> rows =
                Stream.concat(Stream.of(log.total), log.endpoints.stream()).toList();
        return new TableBuilder<>(rows)
                .column("endpoint", RequestGroup::name)
                .column("requests", group -> Format.count(group.requests()))
                .column("errors", group -> Format.count(group.errors()))
                .column("p50", group -> group.text(LatencyFigures::p50))
                .column("p90", group -> group.text(LatencyFigures::p90))
                .column("p95", RequestGroup::p95Text)
                .column("p99", group -> group.text(LatencyFigures::p99))
                .column("max", group -> group.text(LatencyFigures::max))
                .column("mean", RequestGroup::meanText)
                .build("endpoints", "Endpoints");
    }

    private Table servers() {
        return new TableBuilder<>(log.servers)
                .column("server", row -> row.group().name())
                .column("requests", row -> Format.count(row.group().requests()))
                .column("load", row -> Double.isNaN(row.load()) ? "-" : Format.times(row.load()))
                .column("concurrency", row -> log.total.latency() == null ? "-" : number(log.concurrency(row.group())))
                .column("errors", row -> Format.count(row.group().errors()))
                .column("p50", row -> row.group().text(LatencyFigures::p50))
                .column("p99", row -> row.group().text(LatencyFigures::p99))
                .build("servers", "Servers");
    }

    private Table runs() {
        return new TableBuilder<>(log.runs.all())
                .column("run", run -> String.valueOf(log.runs.all().indexOf(run) + 1))
                .column("start", run -> Objects.toString(log.timeline.iso(log.timeline.offset(run.from())), "-"))
                .column("duration", run -> Durations.brief(run.to() - run.from()))
                .column("requests", run -> Format.count(run.requests()))
                .column("errors", run -> Format.count(run.errors()))
                .build("runs", "Runs");
    }

    private Table errors() {
        TableBuilder<LogAnalysis.ErrorCount> table = new TableBuilder<>(log.errors)
                .column("errors from", LogAnalysis.ErrorCount::endpoint)
                .column("status", error -> error.status().isEmpty() ? "-" : RequestGroup.shown(error.status()))
                .column("requests", error -> Format.count(error.requests()));
        if (log.errors.stream().anyMatch(error -> !error.message().isEmpty())) {
            table.column("first message", error -> RequestGroup.shown(error.message()));
        }
        return table.build("errors", "Errors");
    }

    /** Creates a table whose last row says how many rows were omitted. It escapes and shortens the names in the first column. */
    static Table limited(Table table, int max) {
        List<List<String>> all = table.rows();
        List<String> names = Labels.shortened(
                all.stream()
                        .limit(max)
                        .map(row -> ControlCharacters.escape(row.get(0)))
                        .toList(),
                MAX_NAME_PIXELS);
        List<List<String>> shown = new ArrayList<>();
        for (String name : names) {
            List<String> row = new ArrayList<>(all.get(shown.size()));
            row.set(0, name);
            shown.add(row);
        }
        if (all.size() > max) {
            List<String> more =
                    new ArrayList<>(Collections.nCopies(table.columns().size(), ""));
            more.set(0, "and " + Format.count(all.size() - max) + " more");
            shown.add(more);
        }
        return new Table(table.name(), table.title(), table.columns(), shown);
    }

    /** Formats a number with three significant digits, or as an integer if it has more. */
    static String number(double value) {
        return value >= 100
                ? Format.count(Math.round(value))
                : BigDecimal.valueOf(value)
                        .round(new MathContext(3))
                        .stripTrailingZeros()
                        .toPlainString();
    }
}
