package dev.orrery.reports.latency;

import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.run.measure.Percentages;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Measurement;
import dev.orrery.sim.history.Operation;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The requests that a run measured for some of its clients, as its history describes them.
 *
 * @param zone the zone of these clients; empty for all clients
 * @param removed the number of operations that the run completed, but that were removed from its history
 */
record RunRequests(Measurement run, String zone, long removed) {
    /** Returns the run's own counts, which include the requests that its history lacks. */
    Measurement.Requests counted() {
        return Objects.requireNonNull(run.zones().get(zone));
    }

    /** Adds the measured operations of these clients to a table. */
    void addTo(RequestTable table, History history) {
        Set<Integer> cancelled = new TreeSet<>(run.cancelled());
        for (Operation operation : history.operations()) {
            LoggedRequest request = LoggedRequest.of(operation);
            if (request.start() >= run.from()
                    && request.start() < run.until()
                    && !cancelled.contains(operation.index())
                    && (zone.isEmpty() || zone.equals(history.zoneOf(operation.client())))) {
                table.add(request, request.start(), RequestEnd.of(operation, run.timeout()));
                Long unsent = counted().unsent().get(operation.index());
                if (unsent != null) {
                    table.unsent.put(table.size() - 1, unsent);
                }
            }
        }
    }

    /** Returns a value that the run recorded, and that therefore needs no operation of the history; empty for other metrics. */
    Optional<Measured> recorded(Metric metric) {
        if (!metric.f().equals(Threshold.ALL_OPERATIONS) || metric.name().endsWith(LogThresholds.SERVER_ERRORS)) {
            return Optional.empty();
        }
        Optional<Measured> found = switch (metric.kind().source()) {
            case OUTAGES -> outage();
            case RESPONSES ->
                MetricKind.ratio(counted().responses(), Timeline.SECOND, run.until() - run.from())
                        .map(Measured::exactly);
            case OUTCOMES ->
                Percentages.of(metric.kind(), counted().counts(), counted().withUnsent());
            default -> Optional.empty();
        };
        return found.map(value -> run.doubt().isEmpty() ? value : value.orWorse(metric.kind(), run.doubt()));
    }

    private Optional<Measured> outage() {
        return Optional.of(counted().outage())
                .filter(range -> !range.isEmpty())
                .map(range -> new Measured(range.getFirst(), false)
                        .including(BigDecimal.valueOf(range.getLast()), "the run saw only a part of an outage"));
    }

    /** Returns the highest number of these requests that are not among the history's finished operations. */
    long lacking() {
        return counted().unlisted() + removed;
    }

    /** Returns the reason for a range that covers the {@link #lacking} requests. */
    String whyLacking() {
        return "the history lacks " + Format.count(lacking(), "request");
    }

    /** Returns the endpoint that a latency covers. In the history of a lock, all operations stand for the wait for the lock. */
    String limitedEndpoint(Metric metric) {
        return !run.operation().isEmpty() && metric.f().equals(Threshold.ALL_OPERATIONS) ? run.operation() : metric.f();
    }
}
