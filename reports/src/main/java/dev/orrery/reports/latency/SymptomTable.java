package dev.orrery.reports.latency;

import dev.orrery.reports.latency.RequestTable.Server;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.request.Request.Outcome;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The requests of a log, counted by symptom, window, and server or endpoint. */
final class SymptomTable {
    /** The search takes time for each server, so the least busy servers share a row. */
    private static final int MAX_SERVERS = 256;

    private static final int MAX_ENDPOINTS = 50;

    /** A smaller difference in nanoseconds may come from rounding. */
    private static final double NOISE = 5e6;

    /** The number of windows that a burst in a queue typically lasts. */
    private static final int LAG = 4;

    /** Some requests, with the sum and the squares of a symptom's values, and their durations in nanoseconds. */
    static final class Cell {
        long requests;
        double sum;
        double squares;
        double nanos;
        long maxNanos;

        void add(double value, long duration) {
            requests++;
            sum += value;
            squares += value * value;
            nanos += (double) duration;
            maxNanos = Math.max(maxNanos, duration);
        }

        void add(Cell other) {
            requests += other.requests;
            sum += other.sum;
            squares += other.squares;
            nanos += other.nanos;
            maxNanos = Math.max(maxNanos, other.maxNanos);
        }

        /** Returns the other requests, without their maximum. */
        Cell minus(Cell part) {
            Cell rest = new Cell();
            rest.requests = requests - part.requests;
            rest.sum = sum - part.sum;
            rest.squares = squares - part.squares;
            rest.nanos = nanos - part.nanos;
            return rest;
        }

        /** Returns the square of Welch's t for the means of two cells; NaN with too few requests. */
        double contrast(Cell other) {
            return Math.pow(sum / requests - other.sum / other.requests, 2) / (meanVariance() + other.meanVariance());
        }

        private double meanVariance() {
            // The constant keeps rounding errors from counting where all values are equal.
            return (squares - sum * sum / requests) / (requests - 1) / requests + 1e-6;
        }

        double mean() {
            return sum / requests;
        }

        double meanNanos() {
            return nanos / requests;
        }
    }

    /**
     * Two divisions of the forwarded and rejected requests, each with the busiest row first.
     *
     * @param proxy the requests that the proxy answered itself
     * @param totals the latency symptoms by endpoint, with one window for the whole log, and a degree of slowness that two logs can compare
     * @param serverTotals that degree of slowness by server
     */
    record Rows(
            List<Row> servers,
            List<Row> endpoints,
            Row proxy,
            Map<String, Row> totals,
            Map<Server, Cell> serverTotals) {}

    /** The cell for each symptom and window of an endpoint, or of a server if the endpoint is empty. */
    record Row(Server server, String endpoint, Map<Symptom, Cell[]> cells) {
        Cell at(Symptom symptom, int window) {
            return Objects.requireNonNull(cells.get(symptom))[window];
        }
    }

    private SymptomTable() {}

    /** Counts the requests. The endpoints are in the table's order. */
    static Rows of(RequestTable table, LogAnalysis log, List<RequestGroup> all, byte[] windowOf) {
        Grouping grouping = new Grouping(table, table::duration);
        List<RequestGroup> endpoints = table.ownAnswers() == 0
                ? all
                : grouping.by(
                        all.stream().map(RequestGroup::name).toList(),
                        request -> table.isOwnAnswer(request) ? -1 : table.endpoint(request));
        Map<Server, Row> rows = new LinkedHashMap<>();
        log.servers.forEach(load -> row(rows, load.server(), log));
        List<Server> servers = List.copyOf(table.servers.keySet());
        List<Row> rowOf = servers.stream().map(server -> row(rows, server, log)).toList();
        Map<String, Row> named = new LinkedHashMap<>();
        Function<String, Row> newRow = name -> emptyRow(RequestTable.OTHER_SERVER, name, log.windows.size());
        endpoints.stream()
                .filter(each -> each.requests() > 0)
                .sorted(Comparator.comparingLong(each -> -each.requests()))
                .limit(MAX_ENDPOINTS)
                .forEach(endpoint -> named.computeIfAbsent(endpoint.name(), newRow));
        List<Row> endpointRows = endpoints.stream()
                .map(each -> named.computeIfAbsent(
                        named.containsKey(each.name()) ? each.name() : RequestTable.OTHER, newRow))
                .toList();
        // A rare endpoint may be slow or merely expensive. If rare endpoints get most requests, their names probably
        // contain IDs.
        IntPredicate isRare = endpoint -> endpoints.get(endpoint).timed() < LogFindings.MIN_REQUESTS;
        RequestGroup rare = grouping.of(request -> isRare.test(table.endpoint(request)) && !table.isOwnAnswer(request));
        double shared = 2 * rare.timed()
                        > endpoints.stream().mapToLong(RequestGroup::timed).sum()
                ? rare.millis(LatencyFigures::p50)
                : Double.NaN;
        double[] medians = new double[endpoints.size()];
        Arrays.setAll(
                medians, i -> 1e6 * (isRare.test(i) ? shared : endpoints.get(i).millis(LatencyFigures::p50)));
        double[] logMedians = Arrays.stream(medians)
                .map(median -> Math.log(median / NOISE + 1))
                .toArray();
        Row proxy = emptyRow(new Server("", "", false), "", log.windows.size());
        Map<String, Row> totals = new LinkedHashMap<>();
        List<Row> totalRows = endpoints.stream()
                .map(each -> totals.computeIfAbsent(each.name(), name -> emptyRow(RequestTable.OTHER_SERVER, name, 1)))
                .toList();
        List<Cell> serverCells = servers.stream().map(_ -> new Cell()).toList();
        Symptom[] errors = {Symptom.SERVER_ERROR, Symptom.CLIENT_ERROR, Symptom.OTHER_ERROR};
        table.forEach(request -> {
            int window = windowOf[request];
            Symptom error = table.outcome(request) == Outcome.OK ? null : Symptom.of(table.status(request));
            // A URL that never exists says nothing about a server or a period.
            boolean isUsual = error == Symptom.CLIENT_ERROR
                    && all.get(table.endpoint(request)).counts().ok() == 0;
            boolean isOwnAnswer = table.isOwnAnswer(request);
            Row row = isOwnAnswer ? proxy : rowOf.get(table.server(request));
            Row endpoint = endpointRows.get(table.endpoint(request));
            for (Symptom each : errors) {
                int value = each == error && !isUsual ? 1 : 0;
                row.at(each, window).add(value, 0);
                if (!isOwnAnswer) {
                    endpoint.at(each, window).add(value, 0);
                }
            }
            if (isOwnAnswer) {
                return;
            }
            Server server = servers.get(table.server(request));
            row.at(Symptom.RETRIED, window).add(server.hasFailed() ? 1 : 0, 0);
            long duration = table.duration(request);
            double ratio = ((double) duration + NOISE) / (medians[table.endpoint(request)] + NOISE);
            if (duration >= 0 && ratio >= (error == null ? 0 : 1) && (server.isResponder() || log.servers.isEmpty())) {
                double degree = Math.log(ratio);
                row.at(Symptom.SLOW, window).add(degree, duration);
                endpoint.at(Symptom.SLOW, window).add(degree, duration);
                row.at(Symptom.STALLED, window).add(ratio > 5 ? 1 : 0, duration);
                Row total = totalRows.get(table.endpoint(request));
                total.at(Symptom.SLOW, 0).add(degree + logMedians[table.endpoint(request)], duration);
                total.at(Symptom.STALLED, 0).add(ratio > 5 ? 1 : 0, duration);
                serverCells.get(table.server(request)).add(degree + logMedians[table.endpoint(request)], duration);
            }
        });
        Map<Server, Cell> serverTotals = new LinkedHashMap<>();
        table.servers.forEach((server, number) -> serverTotals.put(server, serverCells.get(number)));
        serverTotals.values().removeIf(cell -> cell.requests == 0);
        return new Rows(List.copyOf(rows.values()), List.copyOf(named.values()), proxy, totals, serverTotals);
    }

    /**
     * Returns how many latencies are worth one independent sample, from 1 to 20. Requests in a queue are slow together, so that
     * nearby windows differ more than their variance explains.
     */
    static double correlation(List<Row> rows, int windows) {
        // With few windows, most pairs would lie on both sides of an incident's start.
        int lag = Math.max(1, Math.min(LAG, windows / 6));
        return Math.min(
                20,
                ChangeTest.dispersion(rows.stream()
                        .flatMapToDouble(row -> IntStream.range(lag, windows)
                                .mapToDouble(i -> row.at(Symptom.SLOW, i).contrast(row.at(Symptom.SLOW, i - lag))))));
    }

    private static Row row(Map<Server, Row> rows, Server server, LogAnalysis log) {
        Server key = new Server(server.pool(), server.name(), false);
        return rows.computeIfAbsent(
                rows.size() < MAX_SERVERS || rows.containsKey(key) ? key : RequestTable.OTHER_SERVER,
                added -> emptyRow(added, "", log.windows.size()));
    }

    private static Row emptyRow(Server server, String endpoint, int windows) {
        Map<Symptom, Cell[]> cells = new EnumMap<>(Symptom.class);
        for (Symptom symptom : Symptom.values()) {
            cells.put(symptom, Stream.generate(Cell::new).limit(windows).toArray(Cell[]::new));
        }
        return new Row(server, endpoint, cells);
    }
}
