package dev.orrery.scenarios.run;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.orrery.scenarios.Measure;
import dev.orrery.sim.history.History;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.math.BigDecimal;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/** The metrics of a run's requests, or of some of them. Summaries, thresholds, comparisons and assessments all take their values from here. */
@API(status = INTERNAL)
public final class RequestMetrics {

    private static final long SECOND = 1_000_000_000;

    private final RequestLedger ledger;
    private final History history;
    private final WaitingRequests waiting;

    /** Whether the clients run a scheduled job. It has missed periods instead of outages, because no client requests the lock between periods. */
    private final boolean isScheduled;

    RequestMetrics(RequestLedger ledger, History history, WaitingRequests waiting, boolean isScheduled) {
        this.ledger = ledger;
        this.history = history;
        this.waiting = waiting;
        this.isScheduled = isScheduled;
    }

    /** Returns the requests and the measured period. */
    public RequestLedger ledger() {
        return ledger;
    }

    RequestMetrics with(RequestLedger other) {
        return new RequestMetrics(other, history, waiting, isScheduled);
    }

    /** Returns the metrics of another period, in virtual nanoseconds. */
    public RequestMetrics between(long from, long until) {
        return with(ledger.between(from, until));
    }

    /** Returns the metrics of the matching requests. */
    public RequestMetrics only(Predicate<Request> condition) {
        return with(ledger.only(condition));
    }

    /** Returns the metrics of the clients in a zone, or of all clients if the zone is empty. */
    public RequestMetrics inZone(String zone) {
        return zone.isEmpty() ? this : only(request -> zone.equals(history.zoneOf(request.client())));
    }

    /** Returns the requests from which outages are computed. */
    public List<Request> waiting() {
        return isScheduled ? List.of() : waiting.of(ledger);
    }

    /** Returns the longest outage in nanoseconds. A lock is also unavailable while its holders' work keeps failing. */
    public long longestOutage() {
        List<Request> requests = waiting();
        long longest = SlowResponses.longestOutage(requests, history.faults(), ledger.from(), ledger.until());
        List<Request> work = requests.stream()
                .filter(request -> request.workNanos() > 0 && !request.name().equals("acquire"))
                .toList();
        for (Outages.Outage gap : Outages.between(work, ledger.from(), ledger.until())) {
            if (gap.length() > longest
                    && work.stream()
                                    .filter(request -> request.missed()
                                            && request.endedAt() > gap.from()
                                            && request.endedAt() <= gap.to())
                                    .count()
                            >= NoticeableOutages.MIN_IN_VAIN) {
                longest = gap.length();
            }
        }
        return longest;
    }

    /**
     * Returns an upper bound, in nanoseconds, for the outages whose start or end no client saw. Such an outage may have started with a
     * fault before its first request, or lasted from its last failure until the next request.
     */
    long longestUnobservedOutage() {
        List<Request> requests = waiting();
        NavigableSet<Long> successes = new TreeSet<>(List.of(ledger.from()));
        NavigableSet<Long> failures = new TreeSet<>();
        requests.stream()
                .filter(Request::isFinished)
                .forEach(request -> (request.succeeded() ? successes : failures).add(request.endedAt()));
        NavigableSet<Long> faults = new TreeSet<>();
        history.faults().forEach(fault -> faults.add(fault.at()));
        long unusual = Outages.unusualWait(requests);
        List<Outages.Outage> outages = Outages.between(requests, ledger.from(), ledger.until());
        long longest = 0;
        for (int i = 0; i < outages.size(); i++) {
            Outages.Outage seen = outages.get(i);
            boolean endsInFailure = failures.contains(seen.to());
            if (endsInFailure || seen.length() >= unusual) {
                Long fault = faults.ceiling(successes.floor(seen.from()));
                long from = fault == null ? seen.from() : Math.min(fault, seen.from());
                long nextRequest = i + 1 < outages.size() ? outages.get(i + 1).from() : ledger.until();
                long possible = (endsInFailure ? nextRequest : seen.to()) - from;
                longest = Math.max(longest, possible > seen.length() ? possible : 0);
            }
        }
        return longest;
    }

    /** Returns the nanoseconds of an outage that was still going on at the end of the measured period; 0 if there was none. */
    long unfinishedOutage() {
        return Outages.between(waiting(), ledger.from(), ledger.until()).stream()
                .filter(outage -> !outage.answered())
                .mapToLong(Outages.Outage::length)
                .sum();
    }

    /** Returns the unrounded throughput, longest outage or percentage of requests; empty if there is nothing to measure. */
    public Optional<BigDecimal> value(Measure measure) {
        return switch (measure) {
            case UNAVAILABLE -> isScheduled ? Optional.empty() : Optional.of(BigDecimal.valueOf(longestOutage()));
            case THROUGHPUT -> Measure.ratio(ledger.responses(), SECOND, ledger.until() - ledger.from());
            default -> measure.of(ledger.counts());
        };
    }
}
