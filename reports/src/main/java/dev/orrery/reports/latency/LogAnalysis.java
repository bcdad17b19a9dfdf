package dev.orrery.reports.latency;

import dev.orrery.reports.series.Spectrum;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.RequestCounts;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The metrics of a log: in total, by endpoint, by server and over time. It does not keep the requests. */
public final class LogAnalysis {
    final List<LogSource> sources;
    final Timeline timeline;
    final RequestGroup total;

    /** In descending order of requests. */
    final List<RequestGroup> endpoints;

    /** In descending order of requests; empty if the log names no server. */
    final List<ServerLoad> servers;

    /** The requests that started in each window. */
    final List<RequestGroup> windows;

    /** In descending order of requests. */
    final List<Map.Entry<RequestTable.ErrorKind, Long>> errors;

    /** The mean number of requests in progress in each window. */
    final double[] concurrency;

    /** The number of requests that ended in each window. */
    final long[] completions;

    final List<Spectrum.Point> percentiles = new ArrayList<>();
    final List<Threshold> thresholds;
    final Map<Threshold, BigDecimal> limitedLatencies = new LinkedHashMap<>();

    /**
     * A server's metrics.
     *
     * @param load its requests divided by the mean of the pool's servers in the log; NaN if it is not a server
     */
    record ServerLoad(RequestTable.Server server, RequestGroup group, double load) {}

    /** Measures at least one request, including the metrics that some thresholds need. */
    public LogAnalysis(RequestTable table, List<Threshold> thresholds) {
        this.thresholds = List.copyOf(thresholds);
        sources = List.copyOf(table.sources);
        timeline = new Timeline(table);
        Grouping grouping = new Grouping(table);
        endpoints = grouping.by(List.copyOf(table.endpoints.keySet()), table::endpoint, this::measure).stream()
                .sorted(Comparator.comparingLong(group -> -group.requests()))
                .toList();
        RequestGroup sent = grouping.by(List.of(LatencyFigures.ALL), request -> 0, this::measureAll)
                .get(0);
        long dropped = sources.stream().mapToLong(LogSource::dropped).sum();
        total = new RequestGroup(
                sent.name(),
                sent.counts().plus(new RequestCounts(0, 0, 0, 0, dropped, 0, 0)),
                sent.latency(),
                sent.busyNanos());
        servers = servers(table, grouping);
        errors = table.errors.entrySet().stream()
                .sorted(Comparator.comparingLong(error -> -error.getValue()))
                .toList();
        windows = grouping.by(
                Collections.nCopies(timeline.windows.count(), ""),
                request -> timeline.windows.of(timeline.offset(table.start(request))));
        concurrency = new double[windows.size()];
        completions = new long[windows.size()];
        table.forEach(request -> {
            if (table.duration(request) >= 0) {
                addInterval(timeline.offset(table.start(request)), table.duration(request));
            }
        });
    }

    private void measureAll(String name, LatencyDistribution latencies) {
        measure(Threshold.ALL_OPERATIONS, latencies);
        if (latencies.count() > 0) {
            percentiles.addAll(new Spectrum(name, latencies).points());
        }
    }

    private void measure(String name, LatencyDistribution latencies) {
        for (Threshold threshold : thresholds) {
            if (threshold.measure().isLatency() && threshold.f().equals(name)) {
                threshold.statistic(latencies).ifPresent(value -> limitedLatencies.put(threshold, value));
            }
        }
    }

    private static List<ServerLoad> servers(RequestTable table, Grouping grouping) {
        List<RequestTable.Server> servers = List.copyOf(table.servers.keySet());
        if (servers.stream().allMatch(server -> server.name().isEmpty())) {
            return List.of();
        }
        List<RequestGroup> groups =
                grouping.by(servers.stream().map(RequestTable.Server::toString).toList(), table::server);
        Map<String, Double> means = IntStream.range(0, servers.size())
                .boxed()
                .filter(i -> !servers.get(i).name().isEmpty())
                .collect(Collectors.groupingBy(
                        i -> servers.get(i).pool(),
                        TreeMap::new,
                        Collectors.averagingLong(i -> groups.get(i).requests())));
        List<ServerLoad> loads = new ArrayList<>();
        for (RequestTable.Server server : servers) {
            RequestGroup group = groups.get(loads.size());
            loads.add(new ServerLoad(
                    server,
                    group,
                    server.name().isEmpty()
                            ? Double.NaN
                            : group.requests() / means.getOrDefault(server.pool(), Double.NaN)));
        }
        loads.sort(Comparator.comparingLong(load -> -load.group().requests()));
        return loads;
    }

    private void addInterval(long start, long duration) {
        int last = timeline.windows.of(start + duration);
        completions[last]++;
        for (int window = timeline.windows.of(start); window <= last; window++) {
            long from = timeline.windows.start(window);
            long to = timeline.end(window);
            concurrency[window] += (double) (Math.min(to, start + duration) - Math.max(from, start)) / (to - from);
        }
    }

    /** Returns the names of the files. */
    String name() {
        return sources.stream().map(LogSource::name).collect(Collectors.joining(", "));
    }

    boolean hasAllFailures() {
        return sources.stream().allMatch(LogSource::hasAllFailures);
    }

    /** Returns a number of requests per second of the whole period. */
    BigDecimal perSecond(long requests) {
        return Measure.ratio(requests, Timeline.SECOND, timeline.windows.end()).orElseThrow();
    }

    /** Returns the mean number of a group's requests in progress. */
    double concurrency(RequestGroup group) {
        return group.busyNanos() / timeline.windows.end();
    }

    /** Returns what was skipped, assumed or missing. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        sources.forEach(source ->
                source.notes().forEach(note -> notes.add(sources.size() > 1 ? source.name() + ": " + note : note)));
        long quick = total.requests()
                - total.timed()
                - sources.stream()
                        .mapToLong(source -> source.withoutDuration() + source.dropped())
                        .sum();
        if (total.timed() > 0 && quick > 0) {
            notes.add("the latencies omit " + Format.count(quick, "failure")
                    + " faster than the median success, except in rows without a success");
        }
        if (endpoints.size() > RequestTable.MAX_NAMES) {
            notes.add("the endpoints after the first " + Format.count(RequestTable.MAX_NAMES) + " count as "
                    + RequestTable.OTHER);
        }
        return notes;
    }
}
