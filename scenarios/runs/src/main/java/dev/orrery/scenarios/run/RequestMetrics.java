package dev.orrery.scenarios.run;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.orrery.scenarios.Measure;
import dev.orrery.sim.history.History;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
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
