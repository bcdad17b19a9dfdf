package dev.orrery.reports.balance;

import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.log.LoggedRequest;
import dev.orrery.scenarios.log.RequestReader;
import dev.orrery.scenarios.measured.ArrivalSample;
import dev.orrery.scenarios.measured.MeasurementException;
import dev.orrery.sim.workload.TimedRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The part of a log that is simulated. The log is cut into parts that fit into a scenario, and the busiest part is kept. */
public final class ReplayWindow {
    private static final int MAX_REQUESTS = 10_000;

    private static final long MAX_NANOS = 3_600_000_000_000L;

    /** The space for requests in a scenario file of 1 MiB. */
    private static final int MAX_BYTES = 800_000;

    private static final int BYTES_PER_ENTRY = 36;

    /**
     * A request to replay.
     *
     * @param at its start in nanoseconds, at a random time within its second if the log has only seconds
     * @param work the nanoseconds in its column {@code work_ms}, or else its duration; negative if the log has neither
     * @param key the value that the balancer hashes, with one character per byte
     * @param isSentOnce whether the balancer does not retry it after a server may have received it
     */
    record Entry(long at, long work, String key, boolean isSentOnce, LoggedRequest logged) {}

    private List<Entry> best = List.of();
    private List<Entry> part = new ArrayList<>();
    private double bestRate;
    private long partBytes;
    private long total;

    void add(LoggedRequest request, String key, boolean isSentOnce, RequestReader log) {
        total++;
        if (request.start() == LoggedRequest.UNKNOWN) {
            return;
        }
        Entry entry = new Entry(ArrivalSample.start(request, log, total), work(request, log), key, isSentOnce, request);
        if (!part.isEmpty() && (part.size() == MAX_REQUESTS || partBytes > MAX_BYTES || distance(entry) > MAX_NANOS)) {
            close(Math.min(MAX_NANOS, distance(entry)));
        }
        part.add(entry);
        partBytes += BYTES_PER_ENTRY + Flow.quoted(key).length();
    }

    private static long work(LoggedRequest request, RequestReader log) {
        try {
            long work = ArrivalSample.work(log);
            return work == TimedRequest.NO_WORK ? request.duration() : work;
        } catch (MeasurementException invalid) {
            throw new IllegalArgumentException("line " + log.line() + " of --keys: " + invalid.getMessage(), invalid);
        }
    }

    /** Returns the time from the first line of the current part to a line. A server writes a line when its request ends. */
    private long distance(Entry entry) {
        Entry first = part.get(0);
        return Math.abs(entry.at() + Math.max(0, entry.work()) - first.at() - Math.max(0, first.work()));
    }

    private void close(long nanos) {
        double rate = part.size() / (nanos + 1.0);
        if (rate > bestRate) {
            best = part;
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
                2 * part.size() > best.size() && part.size() >= MAX_REQUESTS / 10
                        ? distance(part.get(part.size() - 1))
                        : MAX_NANOS);
        return best.stream().sorted(Comparator.comparingLong(Entry::at)).toList();
    }
}
