package dev.orrery.sim.request;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Every request that was due, and the period in which they are measured. All times are in nanoseconds. */
public final class RequestLedger {

    private final List<Request> all;
    private final long from;
    private final long until;
    private final long end;
    private @Nullable RequestTally tally;

    private RequestLedger(List<Request> all, long from, long until, long end) {
        this.all = all;
        this.from = from;
        this.until = until;
        this.end = end;
    }

    /** Returns the ledger of a whole run. */
    public static RequestLedger of(List<Request> requests, long end) {
        return new RequestLedger(requests, 0, end, end);
    }

    /** Returns the ledger with a change applied to each request. */
    public RequestLedger map(UnaryOperator<Request> change) {
        List<Request> changed = new ArrayList<>(all);
        changed.replaceAll(change);
        return new RequestLedger(changed, from, until, end);
    }

    /** Returns the ledger that measures the requests due from {@code start} until just before {@code stop}. */
    public RequestLedger between(long start, long stop) {
        return new RequestLedger(all, Math.min(start, end), Math.min(stop, end), end);
    }

    /** Returns the ledger of the matching requests. */
    public RequestLedger only(Predicate<Request> condition) {
        return with(select(all, condition));
    }

    /** Returns the ledger without the requests that arrived after the measured period. */
    public RequestLedger withoutLater() {
        return only(request -> request.arrivedAt() < until || until == end);
    }

    /** Returns a ledger of other requests in the same period. */
    public RequestLedger with(List<Request> requests) {
        return new RequestLedger(requests, from, until, end);
    }

    /** Returns all requests, including those outside the measured period. */
    public List<Request> all() {
        return all;
    }

    /** Returns whether no request was due at any time. */
    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns the start of the measured period. */
    public long from() {
        return from;
    }

    /** Returns the end of the measured period. */
    public long until() {
        return until;
    }

    /** Returns the end of the run, which may be later than the end of the measured period. */
    public long end() {
        return end;
    }

    /** Returns the requests that were sent at any time, in the order of their indices. */
    public List<Request> sent() {
        return select(all, Request::wasSent);
    }

    /** Returns the requests that were due in the measured period. */
    public List<Request> due() {
        return select(all, request -> isMeasured(request, request.dueAt()));
    }

    /** Returns whether a time of a request is in the measured period. */
    boolean isMeasured(Request request, long time) {
        return time >= from && (time < until || (request.isFinished() && until == end));
    }

    private RequestTally tally() {
        if (tally == null) {
            tally = new RequestTally(this);
        }
        return tally;
    }

    /** Counts the requests that were due in the measured period. */
    public RequestCounts counts() {
        return tally().counts();
    }

    /** Counts the requests that were due in each of a number of equal windows, which cover the measured period. */
    public List<RequestCounts> counts(long width, int windows) {
        Map<Long, List<Request>> byWindow = all.stream()
                .filter(request -> isMeasured(request, request.arrivedAt()))
                .collect(Collectors.groupingBy(
                        request -> Math.min(windows - 1, (request.arrivedAt() - from) / width),
                        TreeMap::new,
                        Collectors.toList()));
        return LongStream.range(0, windows)
                .mapToObj(
                        window -> with(byWindow.getOrDefault(window, List.of())).counts())
                .toList();
    }

    /**
     * Returns the number of successful responses that arrived in the measured period, whenever their requests were due. It is at most the
     * number of requests that were due, so that the backlog of an earlier outage is not a gain.
     */
    public long responses() {
        return tally().responses();
    }

    /**
     * Returns the requests that the latency metrics cover. A request without success counts with the time that it waited. A request in
     * progress counts only if it is already slower than every success. A request that was sent before the measured period and never
     * finished counts from the start of that period.
     */
    public List<Request> timed() {
        return tally().timed();
    }

    /** Returns the {@linkplain #timed timed requests} of each name. */
    public SortedMap<String, List<Request>> timedByName() {
        return tally().timedByName();
    }

    /** Filters without a stream, and without a copy if all requests match, because each run of a sweep does so often. */
    static List<Request> select(List<Request> requests, Predicate<Request> condition) {
        List<Request> selected = null;
        for (int i = 0; i < requests.size(); i++) {
            if (!condition.test(requests.get(i))) {
                selected = selected == null ? new ArrayList<>(requests.subList(0, i)) : selected;
            } else if (selected != null) {
                selected.add(requests.get(i));
            }
        }
        return selected == null ? requests : selected;
    }
}
