package dev.orrery.reports.latency;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.result.Measured;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The values of the metrics for the clients of one zone in a run's history.
 *
 * @param log the analysis of their operations; null if the history has none
 */
record ZoneValues(RunRequests requests, @Nullable LogAnalysis log) {
    /** Returns the value of a metric; empty if neither the run's counts nor the history's operations give it. */
    Optional<Measured> of(Metric metric) {
        return log == null ? requests.recorded(metric) : new LogValues(log).of(metric);
    }

    /** Returns the value of a metric. If only requests that the history lacks could give it, it may be any amount worse than another value. */
    Optional<Measured> orWorseThan(Measured ofAllClients, Metric metric) {
        return of(metric)
                .or(() -> Optional.of(ofAllClients.orWorse(metric.kind(), requests.whyLacking()))
                        .filter(_ -> requests.lacking() > 0));
    }
}
