package dev.orrery.reports.latency;

import static dev.orrery.reports.log.LoggedRequest.UNKNOWN;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.log.Endpoints;
import dev.orrery.reports.log.LogField;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.Memo;
import dev.orrery.reports.log.RequestKind;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.log.RunSplitter;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.history.TimedHistory;
import dev.orrery.sim.history.History;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests of one or more log files, in 22 bytes each, so that ten million requests have exact percentiles. */
public final class RequestTable {
    /** The maximum number of endpoints, of servers and of error kinds. The last number stands for all others. */
    static final int MAX_NAMES = 10_000;

    static final String OTHER = "(other)";

    private static final int MAX_NAME_LENGTH = 500;
    static final Server OTHER_SERVER = new Server("", OTHER, false);

    private static final int BLOCK = 1 << 14;

    /** The number of endpoints at which rare names are joined before the log ends. Times {@link #SERVER_NUMBERS}, it fits in an int. */
    private static final int MAX_UNJOINED = 200_000;

    private static final int SERVER_NUMBERS = MAX_NAMES + 1;
    private static final Result SUCCESS = new Result(Outcome.OK, "", RequestKind.SERVED, RequestEnd.ANSWERED);
    private static final Result HIT = new Result(Outcome.OK, "", RequestKind.ANSWERED_BY_PROXY, RequestEnd.ANSWERED);

    /**
     * A server, whose name is empty for the requests that reached no server.
     *
     * @param hasFailed whether this stands for the requests that it failed and that were retried, so that their time is not blamed on
     *     the next server
     */
    record Server(String pool, String name, boolean hasFailed) {
        static Server of(LoggedRequest request) {
            boolean isRetried = !request.retriedAfter().isEmpty();
            return new Server(request.pool(), isRetried ? request.retriedAfter() : request.server(), isRetried);
        }

        /** Returns whether this stands for the responses of one server. */
        boolean isResponder() {
            return !name.isEmpty() && !hasFailed;
        }

        @Override
        public String toString() {
            // An AWS target group is an ARN with the name in its middle.
            return (pool.isEmpty() ? "" : pool.replaceFirst("^arn:.*:targetgroup/([^/]+)/.*", "$1") + "/")
                    + (name.isEmpty() ? "(no server)" : name)
                    + (hasFailed ? " (failed, retried)" : "");
        }
    }

    private record Result(Outcome outcome, String status, RequestKind kind, RequestEnd end) {}

    /** A kind of error. */
    record ErrorKind(String endpoint, String status) {}

    /** A part of the table. Growing by blocks needs no copies. */
    private static final class Block {
        final long[] starts = new long[BLOCK];
        final long[] durations = new long[BLOCK];
        final int[] endpointsAndServers = new int[BLOCK];
        final short[] results = new short[BLOCK];
    }

    final Map<String, Integer> endpoints = new LinkedHashMap<>();
    final Map<Server, Integer> servers = new LinkedHashMap<>();

    /** The logged parts of the durations, such as the time in a queue. */
    final Map<String, TimeSeries> parts = new LinkedHashMap<>();

    /** The first message of each kind of error that has any. */
    final Map<ErrorKind, String> messages = new LinkedHashMap<>();

    final List<LogSource> sources = new ArrayList<>();
    final List<FileOverlaps.Range> files = new ArrayList<>();
    /** The unsuccessful requests whose clients may have stopped waiting. */
    final BitSet unanswered = new BitSet();
    /** The nanoseconds beyond which such a request has timed out; negative until they are needed. */
    private long longWait = -1;

    /** The number of requests that are omitted, because they were making normal progress at the end of their file. */
    long inProgress;

    /** The run's measurement of these requests; null unless they are from a run's history. */
    @Nullable
    RunRequests runRequests;

    /** By request, the number of requests that its client in a run's closed loop would have sent while it waited. */
    final Map<Integer, Long> unsent = new LinkedHashMap<>();

    /** The requests of the current file that never ended. */
    private final List<LoggedRequest> open = new ArrayList<>();

    private final Endpoints urls = new Endpoints();
    private final Memo<Integer> endpointOf = new Memo<>(label -> numberOf(endpointName(label)), MAX_UNJOINED);
    final RareNames rareNames;
    private final List<Result> results = new ArrayList<>(List.of(SUCCESS, HIT));
    private final Map<Result, Integer> resultNumbers = new LinkedHashMap<>(Map.of(SUCCESS, 0, HIT, 1));
    private int answeredByProxy;
    private int rejected;
    private Block[] blocks = {};
    private int size;
    private long first = Long.MAX_VALUE;
    private long last = Long.MIN_VALUE;

    /** The end of the selected period. A slow request can end after it. */
    private long until = Long.MAX_VALUE;

    private boolean hasTimes = true;
    private boolean hasSharedNames;

    /** Creates an empty table, in which an endpoint with a threshold always keeps its name. */
    public RequestTable(List<Threshold> thresholds) {
        rareNames = new RareNames(new TreeSet<>(
                thresholds.stream().map(threshold -> threshold.metric().f()).toList()));
    }

    /**
     * Adds all requests of a file.
     *
     * @throws InvalidLineException if it is invalid, has no requests, or cannot be merged with the earlier files
     */
    public void read(String name, RequestReader log) throws IOException {
        if (!log.has(LogField.START) && !log.hasOnlyDurations()) {
            throw new InvalidLineException(
                    1, "found no timestamps in this " + log.format() + "; " + log.formatAdvice());
        }
        hasTimes &= log.has(LogField.START);
        requireTimesToMerge();
        if (!sources.isEmpty() && sources.get(0).hasDates() != log.clock().hasDates()) {
            throw new InvalidLineException(
                    1, "only some files have dates, so they cannot be merged; report them separately");
        }
        long correction = log.clock().correction();
        int before = size;
        long withoutStart = 0;
        long withoutDuration = 0;
        long upgraded = 0;
        for (LoggedRequest request = log.next(); request != null; request = log.next()) {
            if (request.start() == UNKNOWN && hasTimes) {
                withoutStart++;
            } else if (request.kind() == RequestKind.CONNECTION) {
                upgraded++;
            } else {
                withoutDuration += request.duration() == UNKNOWN && request.outcome() != Outcome.IN_PROGRESS ? 1 : 0;
                long start = hasTimes ? request.start() + correction : 0;
                add(request, start, RequestEnd.of(request));
                log.parts((part, nanos) ->
                        parts.computeIfAbsent(part, unused -> new TimeSeries()).add(start, nanos));
            }
        }
        if (log.clock().hidesPeriod()) {
            forgetTimes();
        }
        LongSummaryStatistics limits = log.period().crossedLimits().summaryStatistics();
        first = Math.min(first, limits.getMin());
        last = Math.max(last, limits.getMax());
        // A time without an offset is a different instant in each zone.
        until = Math.max(
                sources.isEmpty() ? Long.MIN_VALUE : until, log.period().until());
        LogSource source = LogSource.of(name, log, withoutStart, withoutDuration, upgraded);
        if (size == before && limits.getCount() == 0) {
            throw new InvalidLineException(
                    1,
                    "found no requests in this " + log.format()
                            + (upgraded > 0 ? source.notes() : log.warnings())
                                    .stream().map(warning -> "; " + warning).collect(Collectors.joining())
                            + ". If it has another format, use --log-format");
        }
        endFile(source, before);
    }

    private void requireTimesToMerge() throws InvalidLineException {
        if (!sources.isEmpty() && !hasTimes) {
            throw new InvalidLineException(1, "a file without exact timestamps cannot be merged; report it separately");
        }
    }

    /** Leaves the requests as a file without timestamps would have added them. */
    private void forgetTimes() throws InvalidLineException {
        hasTimes = false;
        requireTimesToMerge();
        Stream.of(blocks).forEach(block -> Arrays.fill(block.starts, 0));
        first = 0;
        last = Math.max(
                0, IntStream.range(0, size).mapToLong(this::duration).max().orElse(0));
        parts.clear();
    }

    /**
     * Adds the operations of a history.
     *
     * @param measured the operations to add, if a run recorded the history; otherwise null
     */
    void read(String name, TimedHistory recorded, @Nullable RunRequests measured) {
        History history = recorded.history();
        runRequests = measured;
        if (measured == null) {
            history.operations().stream()
                    .map(LoggedRequest::of)
                    .forEach(request -> add(request, request.start(), RequestEnd.of(request)));
        } else {
            measured.addTo(this, history);
            first = measured.run().from();
            until = measured.run().until();
        }
        last = Math.max(last, history.lastAt());
        endFile(LogSource.of(name, recorded), 0);
    }

    /** Adds requests that a reader has returned. */
    void read(RequestReader log, List<LoggedRequest> requests) {
        requests.forEach(request -> add(request, request.start(), RequestEnd.of(request)));
        endFile(LogSource.of("", log, 0, 0, 0), 0);
    }

    /** Adds the requests that were stalled at the end of a file, with the time that they had waited. */
    private void endFile(LogSource source, int before) {
        long usual = open.isEmpty() ? 0 : usualWait(Outages.MIN_MEDIANS);
        for (LoggedRequest request : open) {
            long waited = last - request.start();
            if (waited > usual) {
                store(request, request.start(), waited, RequestEnd.UNSTATED);
            } else {
                inProgress++;
            }
        }
        open.clear();
        sources.add(source);
        if (size > before) {
            files.add(new FileOverlaps.Range(source.name(), before, size));
        }
    }

    /** Returns the nanoseconds above which a request is slower than every success, or noticeably slower than some multiple of their median. */
    long usualWait(long medians) {
        LatencyDistribution successes = LatencyDistribution.of(IntStream.range(0, size)
                .filter(request -> outcome(request) == Outcome.OK && duration(request) >= 0 && !isOwnAnswer(request))
                .mapToLong(this::duration));
        return successes.count() == 0
                ? 0
                : Math.min(successes.max(), Math.max(Outages.MIN_NANOS, medians * successes.median()));
    }

    void add(LoggedRequest request, long start, RequestEnd end) {
        last = Math.max(last, start + Math.max(0, request.duration()));
        if (request.outcome() == Outcome.IN_PROGRESS && request.duration() == UNKNOWN) {
            open.add(request);
        } else {
            store(request, start, request.duration(), end);
        }
    }

    /** Removes the requests of the other runs, and the messages that came from them. */
    void retain(RunSplitter.Run run) {
        List<String> oldEndpoints = List.copyOf(endpoints.keySet());
        List<Server> oldServers = List.copyOf(servers.keySet());
        int oldSize = size;
        List.of(endpoints, servers).forEach(Map::clear);
        endpointOf.clear();
        unanswered.clear();
        answeredByProxy = 0;
        rejected = 0;
        size = 0;
        first = run.from();
        last = run.to();
        for (int i = 0; i < oldSize; i++) {
            if (run.contains(start(i))) {
                store(
                        start(i),
                        duration(i),
                        numberOf(oldEndpoints.get(endpoint(i))),
                        oldServers.get(server(i)),
                        result(i));
            } else if (start(i) < first) {
                messages.remove(new ErrorKind(oldEndpoints.get(endpoint(i)), status(i)));
            }
        }
    }

    private void store(LoggedRequest request, long start, long duration, RequestEnd end) {
        if (endpoints.size() == MAX_UNJOINED) {
            joinRareNames();
        }
        Result result = request.outcome() == Outcome.OK
                ? (request.kind() == RequestKind.SERVED ? SUCCESS : HIT)
                : new Result(request.outcome(), urls.inMessage(request.status()), request.kind(), end);
        store(start, duration, endpointOf.of(request.label()), Server.of(request), result);
        if (!request.message().isEmpty() && messages.size() < MAX_NAMES) {
            messages.computeIfAbsent(
                    new ErrorKind(endpointName(request.label()), result.status()),
                    kind -> Format.brief(
                            urls.inMessage(request.message()).strip().replaceAll("\\s+", " "), MAX_NAME_LENGTH));
        }
    }

    private void store(long start, long duration, int endpoint, Server server, Result result) {
        if (size == blocks.length * BLOCK) {
            blocks = Arrays.copyOf(blocks, blocks.length + 1);
            blocks[blocks.length - 1] = new Block();
        }
        Block block = blocks[size / BLOCK];
        int at = size++ % BLOCK;
        block.starts[at] = start;
        block.durations[at] = duration;
        block.endpointsAndServers[at] = endpoint * SERVER_NUMBERS + number(servers, server, OTHER_SERVER);
        block.results[at] = (short) (result.kind() == RequestKind.SERVED ? 0 : 1);
        answeredByProxy += result.kind() == RequestKind.ANSWERED_BY_PROXY ? 1 : 0;
        rejected += result.kind() == RequestKind.REJECTED ? 1 : 0;
        first = Math.min(first, start);
        if (result.outcome() != Outcome.OK) {
            Result other = new Result(result.outcome(), "", result.kind(), result.end());
            block.results[at] = number(resultNumbers, result, other);
            if (block.results[at] == results.size()) {
                results.add(results.size() < MAX_NAMES ? result : other);
            }
            unanswered.set(size - 1, result.end() != RequestEnd.ANSWERED);
        }
    }

    /** Renames the endpoints by the rule of {@link RareNames}. */
    void joinRareNames() {
        if (!hasSharedNames) {
            rename(rareNames.join(
                    List.copyOf(endpoints.keySet()), requestsByEndpoint().toArray()));
        }
    }

    /** Joins rare names by their mean traffic in this table and another, so that their endpoints can be compared. */
    public void shareNamesWith(RequestTable other) {
        int own = endpoints.size();
        List<String> names = rareNames.join(
                Stream.concat(endpoints.keySet().stream(), other.endpoints.keySet().stream())
                        .toList(),
                LongStream.concat(requestsByEndpoint(), other.requestsByEndpoint())
                        .map(requests -> (requests + 1) / 2)
                        .toArray());
        hasSharedNames = true;
        other.hasSharedNames = true;
        rename(names.subList(0, own));
        other.rename(names.subList(own, names.size()));
    }

    private LongStream requestsByEndpoint() {
        long[] requests = new long[endpoints.size()];
        forEach(request -> requests[endpoint(request)]++);
        return Arrays.stream(requests);
    }

    private void rename(List<String> names) {
        endpointOf.clear();
        Map<ErrorKind, String> oldMessages = new LinkedHashMap<>(messages);
        oldMessages.keySet().removeIf(kind -> !endpoints.containsKey(kind.endpoint));
        messages.clear();
        oldMessages.forEach((kind, text) ->
                messages.putIfAbsent(new ErrorKind(names.get(numberOf(kind.endpoint)), kind.status), text));
        endpoints.clear();
        int[] numbers = names.stream().mapToInt(this::numberOf).toArray();
        forEach(i ->
                blocks[i / BLOCK].endpointsAndServers[i % BLOCK] = numbers[endpoint(i)] * SERVER_NUMBERS + server(i));
    }

    /** Counts the requests of each kind of error. */
    Map<ErrorKind, Long> errors() {
        List<String> names = List.copyOf(endpoints.keySet());
        Map<ErrorKind, Long> errors = new LinkedHashMap<>();
        forEach(request -> {
            if (outcome(request) != Outcome.OK) {
                ErrorKind kind = new ErrorKind(names.get(endpoint(request)), status(request));
                errors.merge(
                        errors.size() < MAX_NAMES || errors.containsKey(kind) ? kind : new ErrorKind(OTHER, ""),
                        1L,
                        Long::sum);
            }
        });
        return errors;
    }

    /** Returns whether the requests have timestamps. Otherwise, they all start at 0. */
    public boolean hasTimes() {
        return hasTimes;
    }

    private String endpointName(String label) {
        return Format.brief(urls.of(Endpoints.withoutTokens(label)), MAX_NAME_LENGTH);
    }

    private int numberOf(String endpoint) {
        return endpoints.computeIfAbsent(endpoint, unused -> endpoints.size());
    }

    private static <T> short number(Map<T, Integer> numbers, T name, T other) {
        Integer known = numbers.get(name);
        return (known != null
                        ? known
                        : numbers.computeIfAbsent(numbers.size() < MAX_NAMES ? name : other, unused -> numbers.size()))
                .shortValue();
    }

    /** Visits the index of each request. */
    void forEach(IntConsumer visitor) {
        for (int request = 0; request < size; request++) {
            visitor.accept(request);
        }
    }

    int size() {
        return size;
    }

    /** Returns the earliest start in nanoseconds. */
    long first() {
        return first;
    }

    /** Returns the latest end in nanoseconds. */
    long last() {
        return Math.min(last, until);
    }

    /** Returns whether a log has requests after the selected period. */
    boolean continues() {
        return sources.stream()
                .map(LogSource::period)
                .anyMatch(period -> period != null && period.crossedLimits().anyMatch(limit -> limit == last()));
    }

    long start(int request) {
        return blocks[request / BLOCK].starts[request % BLOCK];
    }

    long duration(int request) {
        return blocks[request / BLOCK].durations[request % BLOCK];
    }

    int endpoint(int request) {
        return blocks[request / BLOCK].endpointsAndServers[request % BLOCK] / SERVER_NUMBERS;
    }

    int server(int request) {
        return blocks[request / BLOCK].endpointsAndServers[request % BLOCK] % SERVER_NUMBERS;
    }

    Outcome outcome(int request) {
        return result(request).outcome();
    }

    /** Returns the status of a request that did not succeed, and otherwise an empty string. */
    String status(int request) {
        return result(request).status();
    }

    int count(RequestKind kind) {
        return switch (kind) {
            case SERVED -> size - answeredByProxy - rejected;
            case ANSWERED_BY_PROXY -> answeredByProxy;
            case REJECTED -> rejected;
            case CONNECTION ->
                (int) sources.stream().mapToLong(LogSource::upgraded).sum();
        };
    }

    /** Returns the number of requests that the proxy answered itself; 0 if it forwarded none, because it is then the only server. */
    int ownAnswers() {
        return size == answeredByProxy + rejected ? 0 : answeredByProxy;
    }

    /** Returns whether a request is one of the {@link #ownAnswers}. */
    boolean isOwnAnswer(int request) {
        return ownAnswers() > 0 && result(request).kind() == RequestKind.ANSWERED_BY_PROXY;
    }

    private Result result(int request) {
        return results.get(blocks[request / BLOCK].results[request % BLOCK]);
    }

    /** Returns whether the log says that a request timed out, or says nothing about a long wait. Call this only once the table is complete. */
    boolean timedOut(int request) {
        if (!unanswered.get(request)) {
            return false;
        }
        longWait = longWait < 0 ? usualWait(2) : longWait;
        return duration(request) > (result(request).end() == RequestEnd.TIMED_OUT ? -1 : longWait);
    }
}
