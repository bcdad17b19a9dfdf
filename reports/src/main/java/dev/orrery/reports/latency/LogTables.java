package dev.orrery.reports.latency;

import dev.orrery.reports.plot.Labels;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.history.ControlCharacters;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The tables of a log's report, each with at most {@code maxRows} endpoints, servers or errors. */
record LogTables(LogAnalysis log, int maxRows) {
    private static final double MAX_NAME_PIXELS = 600;

    List<Table> all() {
        return Stream.of(endpoints(), servers(), errors())
                .filter(table -> !table.rows().isEmpty())
                .toList();
    }

    private Table endpoints() {
        Stream<List<String>> rows = Stream.concat(Stream.of(log.total), log.endpoints.stream())
                .map(group -> List.of(
                        group.name(),
                        Format.count(group.requests()),
                        Format.count(group.errors()),
                        group.text(LatencyFigures::p50),
                        group.text(LatencyFigures::p90),
                        group.text(LatencyFigures::p99),
                        group.text(LatencyFigures::max),
                        group.text(LatencyFigures::mean)));
        return table(
                "Endpoints",
                List.of("endpoint", "requests", "errors", "p50", "p90", "p99", "max", "mean"),
                rows,
                maxRows + 1);
    }

    private Table servers() {
        return table(
                "Servers",
                List.of("server", "requests", "load", "concurrency", "errors", "p50", "p99"),
                log.servers.stream().map(this::row),
                maxRows);
    }

    private List<String> row(LogAnalysis.ServerLoad server) {
        RequestGroup group = server.group();
        return List.of(
                group.name(),
                Format.count(group.requests()),
                Double.isNaN(server.load()) ? "-" : Format.times(server.load()),
                log.total.latency() == null ? "-" : number(log.concurrency(group)),
                Format.count(group.errors()),
                group.text(LatencyFigures::p50),
                group.text(LatencyFigures::p99));
    }

    private Table errors() {
        List<String> columns = List.of("errors from", "status", "requests", "first message");
        int width = columns.size()
                - (log.errors.stream().allMatch(error -> error.message().isEmpty()) ? 1 : 0);
        return table(
                "Errors",
                columns.subList(0, width),
                log.errors.stream()
                        .map(error -> List.of(
                                        error.endpoint(),
                                        error.status().isEmpty() ? "-" : RequestGroup.shown(error.status()),
                                        Format.count(error.requests()),
                                        RequestGroup.shown(error.message()))
                                .subList(0, width)),
                maxRows);
    }

    /** Creates a table whose last row says how many rows were omitted. It escapes and shortens the names in the first column. */
    static Table table(String title, List<String> columns, Stream<List<String>> rows, int max) {
        List<List<String>> all = rows.toList();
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
            List<String> more = new ArrayList<>(Collections.nCopies(columns.size(), ""));
            more.set(0, "and " + Format.count(all.size() - max) + " more");
            shown.add(more);
        }
        return new Table(title.toLowerCase(Locale.ROOT), title, columns, shown);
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
