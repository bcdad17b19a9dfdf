package dev.orrery.reports.wording;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.sim.request.RequestCounts;
import java.util.Optional;

/** The reasons why a run that passed shows less than it seems to. */
public final class RunCaveats {

    private RunCaveats() {}

    /** Returns what a threshold that was met does not cover, given the requests of a run or a sweep. */
    public static Optional<String> ofThreshold(String name, RequestCounts counts) {
        boolean toleratesUnknown = Metric.kindOf(name)
                .filter(measure -> measure == MetricKind.FAILED || measure.isLatency())
                .isPresent();
        return toleratesUnknown && 100 * counts.unknown() > counts.decided()
                ? Optional.of("unknown outcomes can meet this limit; use 'answered' to limit them")
                : Optional.empty();
    }
}
