package dev.orrery.reports.balance;

import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.RequestKind;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.log.RunSplitter;
import dev.orrery.reports.queueing.ServerLog;
import dev.orrery.reports.queueing.ServerLog.Visit;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.samples.ArrivalSample;
import dev.orrery.scenarios.samples.MeasurementException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The part of a log that is simulated. The log is cut into parts that fit into a scenario, and the busiest part is kept. With caches,
 * a part counts only until another follows, unless the earlier requests had filled the caches. */
public final class ReplayWindow {

    private static final long MILLISECOND = 1_000_000;
    private static final long MAX_NANOS = 3_600_000_000_000L;

    /** The space for requests in a scenario file of 1 MiB. */
    private static final int MAX_BYTES = 800_000;

    private static final int BYTES_PER_ENTRY = 36;

    /** The further bytes of a request with its miss time and its cache entry. */
    private static final int BYTES_FOR_CACHE = 22;

    /**
     * A request to replay.
     *
     * @param at its start in nanoseconds, at a random time within its second if the log has only seconds
     * @param work the nanoseconds in its column {@code work_ms}; negative without it
     * @param queued the nanoseconds for which HAProxy logged it as waiting for a connection
     * @param key the value that the balancer hashes, with one character per byte
     * @param server the logged server, by its configured name
     * @param isSentOnce whether the balancer does not retry it after a server may have received it
     * @param position its number in the {@link CacheReplay}; negative if it is not there
     */
    record Entry(
            long at,
            long work,
            long queued,
            String key,
            String server,
            boolean isSentOnce,
            int position,
            LoggedRequest logged) {
        long duration() {
            return Math.max(0, logged.duration());
        }

        boolean isRejected() {
            return logged.kind() == RequestKind.REJECTED;
        }

        Entry with(long start, String name) {
            return new Entry(start, work, queued, key, name, isSentOnce, position, logged);
        }
    }

    private final int servers;
    private final int maxRequests;
    private Map<String, String> names = Map.of();
    private boolean isBestWarm;
    private boolean isPartWarm;
    private List<Entry> best = List.of();
    private List<Entry> part = new ArrayList<>();
    private double bestRate;
    private long partBytes;
    private long total;
    private @Nullable RequestReader reader;

    /** The number of upgraded connections, which are not replayed. */
    long upgraded;

    /** Creates an empty window. It is smaller for a large pool, because each choice of a server costs more CPU time. */
    public ReplayWindow(int servers) {
        this.servers = servers;
        maxRequests = servers <= 32 ? 10_000 : 4_000;
    }

    /** Offers a request, before any caches get it. */
    void add(
            LoggedRequest request,
            String key,
            String server,
            boolean isSentOnce,
            RequestReader log,
            @Nullable CacheReplay caches) {
        if (request.kind() == RequestKind.CONNECTION) {
            upgraded++;
            return;
        }
        total++;
        if (request.start() == LoggedRequest.UNKNOWN) {
            return;
        }
        reader = log;
        String millis = log.field("Tw");
        long queued = millis != null && millis.matches("\\d{1,9}") ? MILLISECOND * Long.parseLong(millis) : 0;
        int position = caches == null || key.isEmpty() ? -1 : caches.requests;
        Entry entry = new Entry(request.start(), work(log), queued, key, server, isSentOnce, position, request);
        if (!part.isEmpty() && (part.size() == maxRequests || partBytes > MAX_BYTES || distance(entry) > MAX_NANOS)) {
            close(Math.min(MAX_NANOS, distance(entry)));
        }
        if (part.isEmpty()) {
            isPartWarm = caches == null || caches.fills(servers);
        }
        part.add(entry);
        partBytes += BYTES_PER_ENTRY
                + (caches == null ? 0 : BYTES_FOR_CACHE)
                + Flow.quoted(key).length();
    }

    /** Gives some logged servers their configured names. */
    void rename(Map<String, String> configured) {
        names = configured;
    }

    private static long work(RequestReader log) {
        try {
            return ArrivalSample.work(log);
        } catch (MeasurementException invalid) {
            throw new IllegalArgumentException("line " + log.line() + " of --keys: " + invalid.getMessage(), invalid);
        }
    }

    /** Returns the time from the first line of the current part to a line. A server writes a line when its request ends. */
    private long distance(Entry entry) {
        Entry first = part.get(0);
        return Math.abs(entry.at() + entry.duration() - first.at() - first.duration());
    }

    private void close(long nanos) {
        double rate = part.size() / (nanos + 1.0);
        if (rate > bestRate || (!isBestWarm && 2 * part.size() > best.size())) {
            best = part;
            isBestWarm = isPartWarm;
            bestRate = rate;
        }
        part = new ArrayList<>();
        partBytes = 0;
    }

    /** Returns the number of all requests that were offered. */
    long total() {
        return total;
    }

    /** Returns the requests of the busiest part in the order of their starts. A short remainder does not count as a burst. */
    List<Entry> entries() {
        close(
                2 * part.size() > best.size() && part.size() >= maxRequests / 10
                        ? distance(part.get(part.size() - 1))
                        : MAX_NANOS);
        if (best.isEmpty()) {
            return best;
        }
        long resolution = reader().clock().resolution();
        if (reader().appendsRuns()) {
            RunSplitter splitter = new RunSplitter();
            best.forEach(entry -> splitter.add(entry.at(), entry.duration(), /* isOk= */ true));
            RunSplitter.Run largest = Collections.max(splitter.runs(), Comparator.comparing(RunSplitter.Run::requests));
            best.removeIf(entry -> !largest.contains(entry.at()));
        }
        List<Visit> visits = ServerLog.spread(
                best.stream()
                        .map(entry -> new Visit(entry.at(), entry.duration()))
                        .toList(),
                resolution > MILLISECOND ? resolution : 1);
        return IntStream.range(0, best.size())
                .mapToObj(i -> best.get(i)
                        .with(visits.get(i).start(), names.getOrDefault(best.get(i).server, best.get(i).server)))
                .sorted(Comparator.comparingLong(Entry::at))
                .toList();
    }

    boolean isCoarse() {
        return isCoarse(reader());
    }

    /** Returns whether a log's times have fewer digits than milliseconds. */
    static boolean isCoarse(RequestReader log) {
        return log.clock().resolution() > MILLISECOND || log.clock().hasCoarseDurations();
    }

    /** Returns the source of the entries, of which there must be some. */
    RequestReader reader() {
        return Objects.requireNonNull(reader);
    }

    /** Returns the maximum number of the replayed requests that were in progress at one time. */
    int peakConcurrency() {
        PriorityQueue<Long> ends = new PriorityQueue<>();
        int peak = 0;
        for (Entry entry : entries()) {
            while (!ends.isEmpty() && ends.peek() <= entry.at()) {
                ends.remove();
            }
            ends.add(entry.at() + entry.duration());
            peak = Math.max(peak, ends.size());
        }
        return peak;
    }
}
