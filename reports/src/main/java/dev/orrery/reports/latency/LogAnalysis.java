package dev.orrery.reports.latency;

import dev.orrery.reports.log.RequestKind;
import dev.orrery.reports.series.Spectrum;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request.Outcome;
import dev.orrery.sim.request.RequestCounts;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The metrics of a log: in total, by endpoint, by server and over time. It does not keep the requests. */
public final class LogAnalysis {
    private static final int MAX_SAMPLE = 1_000;

    final List<LogSource> sources;
    final AppendedRuns runs;
    final Timeline timeline;
    final Optional<Saturation> saturation;
    final List<SymptomTable.Row> symptoms;

    /** The symptoms of the busiest endpoints, and of all others together. */
    final List<SymptomTable.Row> endpointSymptoms;

    final Map<String, TimeSeries> parts;
    final boolean hasTimes;

    /** See {@link SymptomTable.Rows#totals}. */
    final Map<String, SymptomTable.Row> totalSymptoms;

    /** The number of lines with each kind of request. No other metric includes the connections. */
    final Map<RequestKind, Long> kinds = new EnumMap<>(RequestKind.class);

    /** See {@link SymptomTable#correlation}. */
    final double correlation;

    final List<Dips.Dip> trafficDips;

    /** The dips in the traffic that the server caused by not responding. */
    final List<Dips.Dip> stalls;

    final List<Dips.Dip> hitRateDips;
    final List<IncidentSearch.Incident> incidents;
    final RequestGroup total;

    /** In descending order of requests. */
    final List<RequestGroup> endpoints;

    /** In descending order of requests; empty if the log names no server. */
    final List<ServerLoad> servers;

    /** The requests that started in each window. */
    final List<RequestGroup> windows;

    /** The requests that started within a full window's width of the end. A shorter last window would exaggerate a burst. */
    private final RequestGroup latest;
    /** In descending order of requests. */
    final List<ErrorCount> errors;

    /** The mean number of requests in progress in each window, and then in the period of {@link #latest}. */
    final double[] concurrency;

    /** The number of requests that ended in the same periods. */
    final long[] completions;

    /** The rates of each window. */
    final List<WindowRates> rates;

    /** A sentence for each file that repeats requests of another file. */
    final List<String> duplicates;

    final List<Spectrum.Point> percentiles = new ArrayList<>();

    /** One request from each {@link #stride} consecutive requests, if it has a duration. */
    final List<Sampled> sample = new ArrayList<>();

    final int stride;
    final List<Threshold> thresholds;
    final LimitedLatencies limitedLatencies;

    /** The run's measurement of these requests; null unless they are from a run's history. */
    final @Nullable RunRequests runRequests;

    /** The latencies of each server, in a form that two logs can compare. */
    final Map<RequestTable.Server, SymptomTable.Cell> serverLatencies;

    final RareNames rareNames;

    /** The number of requests that outlasted a timeout. A run counts such a success as late. */
    final long maybeLate;

    private final long inProgress;

    /**
     * A server's metrics.
     *
     * @param load its requests divided by the mean of the pool's servers in the log; NaN if it is not a server
     */
    record ServerLoad(RequestTable.Server server, RequestGroup group, double load) {}

    /** The requests for an endpoint that failed with a status, and the first of their messages, which may be empty. */
    record ErrorCount(String endpoint, String status, long requests, String message) {}

    /** A single request, with its start as an offset. */
    record Sampled(long start, long duration, boolean isOk) {}

    /**
     * Measures at least one request, including the metrics that some thresholds need.
     *
     * @param run the value of {@code --run}
     * @throws IllegalArgumentException if the log has no such run, or no request in the selected period
     */
    public LogAnalysis(RequestTable table, List<Threshold> thresholds, @Nullable String run) {
        if (table.size() == 0) {
            throw new IllegalArgumentException(
                    "no request of " + table.sources.get(0).name() + " is in the period: "
                            + String.join("; ", table.sources.get(0).notes()));
        }
        runs = AppendedRuns.select(table, run);
        table.joinRareNames();
        rareNames = table.rareNames;
        parts = table.parts;
        hasTimes = table.hasTimes();
        this.thresholds = List.copyOf(thresholds);
        limitedLatencies =
                new LimitedLatencies(thresholds.stream().map(Threshold::metric).toList());
        runRequests = table.runRequests;
        maybeLate = maybeLate(table);
        inProgress = table.inProgress;
        sources = List.copyOf(table.sources);
        duplicates = FileOverlaps.in(table);
        timeline = new Timeline(table);
        Grouping grouping = new Grouping(table, table::duration);
        List<RequestGroup> numbered = grouping.by(
                List.copyOf(table.endpoints.keySet()),
                table::endpoint,
                (group, latencies) -> limitedLatencies.measure(group.name(), group, latencies, table));
        endpoints = numbered.stream()
                .sorted(Comparator.comparingLong(group -> -group.requests()))
                .toList();
        RequestGroup sent = grouping.by(
                        List.of(LatencyFigures.ALL), _ -> 0, (group, latencies) -> measureAll(group, latencies, table))
                .get(0);
        long dropped = sum(LogSource::dropped);
        total = new RequestGroup(
                sent.name(),
                sent.counts().plus(new RequestCounts(0, 0, 0, 0, dropped, 0, 0)),
                sent.latency(),
                sent.p95(),
                sent.busyNanos(),
                sent.atLeastFrom());
        servers = servers(table, grouping);
        errors = table.errors().entrySet().stream()
                .map(error -> new ErrorCount(
                        error.getKey().endpoint(),
                        error.getKey().status(),
                        error.getValue(),
                        table.messages.getOrDefault(error.getKey(), "")))
                .sorted(Comparator.comparingLong(error -> -error.requests()))
                .toList();
        int count = timeline.windows.count();
        concurrency = new double[count + 1];
        completions = new long[count + 1];
        long latestFrom = timeline.windows.end() - timeline.fullWidth();
        byte[] windowOf = addIntervals(table, latestFrom);
        windows = grouping.by(Collections.nCopies(count, ""), request -> windowOf[request]);
        latest = grouping.of(request -> timeline.offset(table.start(request)) >= latestFrom);
        rates = IntStream.range(0, count).mapToObj(this::rates).toList();
        stride = (table.size() + MAX_SAMPLE - 1) / MAX_SAMPLE;
        addSample(table);
        SymptomTable.Rows rows = SymptomTable.of(table, this, numbered, windowOf);
        symptoms = rows.servers();
        endpointSymptoms = rows.endpoints();
        saturation = Saturation.in(table, this);
        incidents = Incidents.in(rows, timeline.windows);
        totalSymptoms = rows.totals();
        serverLatencies = rows.serverTotals();
        correlation = SymptomTable.correlation(symptoms, count);
        trafficDips = Dips.inTraffic(table, timeline);
        stalls = trafficDips.stream()
                .filter(dip -> Dips.isStall(dip, table, timeline))
                .toList();
        hitRateDips = Dips.inHitRate(table, timeline);
        Stream.of(RequestKind.values()).forEach(kind -> kinds.put(kind, (long) table.count(kind)));
    }

    /** Returns the requests whose latency stands for all: the acquisitions in the history of a lock, and otherwise all requests. */
    RequestGroup main() {
        String operation = runRequests == null ? "" : runRequests.run().operation();
        return endpoints.stream()
                .filter(endpoint ->
                        !operation.isEmpty() && endpoint.name().equals(operation) && endpoint.latency() != null)
                .findFirst()
                .orElse(total);
    }

    /** Chooses at random within each stride, because a fixed position could always hit the same step of a load test. */
    private void addSample(RequestTable table) {
        RandomStream random = new RandomStream(1);
        for (int from = 0; from < table.size(); from += stride) {
            int request = from + random.below(Math.min(stride, table.size() - from));
            if (table.duration(request) >= 0) {
                sample.add(new Sampled(
                        timeline.offset(table.start(request)),
                        table.duration(request),
                        table.outcome(request) == Outcome.OK));
            }
        }
    }

    private void measureAll(RequestGroup all, LatencyDistribution latencies, RequestTable table) {
        limitedLatencies.measure(Threshold.ALL_OPERATIONS, all, latencies, table);
        if (latencies.count() > 0) {
            percentiles.addAll(new Spectrum(all.name(), latencies).points());
        }
    }

    /** Counts the requests that took longer than the shortest unknown outcome that may be a timeout. */
    private static long maybeLate(RequestTable table) {
        OptionalLong shortest = table.unanswered.stream()
                .filter(request -> table.outcome(request) == Outcome.UNKNOWN)
                .mapToLong(table::duration)
                .filter(nanos -> nanos >= Outages.MIN_NANOS)
                .min();
        return IntStream.range(0, shortest.isEmpty() ? 0 : table.size())
                .filter(request -> table.duration(request) > shortest.getAsLong())
                .count();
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
                .filter(i -> servers.get(i).isResponder())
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
                    !server.isResponder()
                            ? Double.NaN
                            : group.requests() / means.getOrDefault(server.pool(), Double.NaN)));
        }
        loads.sort(Comparator.comparingLong(load -> -load.group().requests()));
        return loads;
    }

    /** Fills in the concurrency and the completions, and returns the window in which each request started. */
    private byte[] addIntervals(RequestTable table, long latestFrom) {
        long[] ends = IntStream.range(0, timeline.windows.count())
                .mapToLong(timeline::end)
                .toArray();
        byte[] windowOf = new byte[table.size()];
        table.forEach(request -> {
            long from = timeline.offset(table.start(request));
            long to = from + table.duration(request);
            int completed = to <= timeline.windows.end() ? 1 : 0;
            to = Math.min(to, timeline.windows.end());
            // Neighbouring lines are mostly in the same window, and a division takes longer than the rest of this loop.
            int window = request == 0 ? 0 : windowOf[request - 1];
            if (from < timeline.windows.start(window) || from >= ends[window]) {
                window = timeline.windows.of(from);
            }
            windowOf[request] = (byte) window;
            if (table.duration(request) >= 0) {
                concurrency[ends.length] += (double) Math.max(0, to - Math.max(from, latestFrom));
                completions[ends.length] += to >= latestFrom ? completed : 0;
                for (; to >= ends[window] && window + 1 < ends.length; window++) {
                    concurrency[window] += (double) (ends[window] - from);
                    from = ends[window];
                }
                concurrency[window] += (double) (to - from);
                completions[window] += completed;
            }
        });
        for (int i = 0; i <= ends.length; i++) {
            concurrency[i] /= i < ends.length ? ends[i] - timeline.windows.start(i) : timeline.fullWidth();
        }
        return windowOf;
    }

    private WindowRates rates(int window) {
        int period = window + 1 < windows.size() ? window : window + 1;
        double seconds = timeline.fullWidth() / 1e9;
        RequestGroup started = charted(window);
        return new WindowRates(
                started.counts().ok() / seconds,
                started.errors() / seconds,
                completions[period] / seconds,
                concurrency[period]);
    }

    /** Returns the requests whose latency a chart shows for a window. */
    RequestGroup charted(int window) {
        return window + 1 < windows.size() ? windows.get(window) : latest;
    }

    /** Returns the names of the files. */
    String name() {
        return sources.stream().map(LogSource::name).collect(Collectors.joining(", "));
    }

    long count(RequestKind kind) {
        return kinds.getOrDefault(kind, 0L);
    }

    long sum(ToLongFunction<LogSource> count) {
        return sources.stream().mapToLong(count).sum();
    }

    /** Counts the errors with certain statuses, for an endpoint or for {@link Threshold#ALL_OPERATIONS}. */
    long errors(Predicate<String> status, String endpoint) {
        return errors.stream()
                .filter(error -> status.test(error.status())
                        && List.of(Threshold.ALL_OPERATIONS, error.endpoint()).contains(endpoint))
                .mapToLong(ErrorCount::requests)
                .sum();
    }

    boolean hasAllFailures() {
        return sources.stream().allMatch(LogSource::hasAllFailures);
    }

    /** Returns a number of requests per second of the whole period. */
    BigDecimal perSecond(long requests) {
        return MetricKind.ratio(requests, Timeline.SECOND, timeline.windows.end())
                .orElseThrow();
    }

    /** Returns the mean number of a group's requests in progress. */
    double concurrency(RequestGroup group) {
        return group.busyNanos() / timeline.windows.end();
    }

    /** Returns what was skipped, assumed or missing. */
    List<String> notes() {
        List<String> notes = new ArrayList<>(duplicates);
        sources.forEach(source ->
                source.notes().forEach(note -> notes.add(sources.size() > 1 ? source.name() + ": " + note : note)));
        ServerGap.joins(symptoms, windows.size()).ifPresent(notes::add);
        if (inProgress > 0) {
            notes.add("omitted " + Format.count(inProgress, "request") + " in progress at the end");
        }
        List<String> joined = endpoints.stream()
                .map(RequestGroup::name)
                .filter(rareNames::isJoined)
                .toList();
        if (!joined.isEmpty()) {
            notes.add("many rare paths count as " + Counted.first(3, joined)
                    + "; to keep a path separate, give it a threshold");
        }
        if (endpoints.size() > RequestTable.MAX_NAMES) {
            notes.add("the endpoints after the busiest " + Format.count(RequestTable.MAX_NAMES) + " count as "
                    + RequestTable.OTHER);
        }
        return notes;
    }
}
