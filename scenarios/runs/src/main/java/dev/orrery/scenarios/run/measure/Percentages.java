package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.request.RequestCounts;
import java.util.Optional;

/** The percentages of requests by outcome, with their ranges, for runs and logs. */
public final class Percentages {
    private Percentages() {}

    /**
     * Returns a percentage; empty if no request was decided.
     *
     * @param withUnsent the counts together with the {@link UnsentRequests}
     */
    public static Optional<Measured> of(MetricKind metric, RequestCounts counts, RequestCounts withUnsent) {
        String unknown = Counted.of(counts.unknown(), "request") + " had an unknown outcome: limit 'answered' instead";
        return metric.of(counts)
                .map(Measured::exactly)
                .map(value -> orAsBadAs(value, metric, withUnsent, UnsentRequests.REASON))
                .map(value -> orAsBadAs(value, metric, unknownAsFailed(withUnsent), unknown))
                .map(value -> counts.cancelled() > counts.decided()
                        ? value.orWorse(metric, "most requests were cancelled while their clients were down")
                        : value);
    }

    /** Widens the range of a percentage to its value for other counts, if that is worse. */
    public static Measured orAsBadAs(Measured value, MetricKind metric, RequestCounts other, String why) {
        return metric.of(other)
                .map(worse -> value.orAsBadAs(metric, worse, why))
                .orElse(value);
    }

    /** Returns the counts as they would be if no request with an unknown outcome had any effect. */
    public static RequestCounts unknownAsFailed(RequestCounts counts) {
        return counts.plus(new RequestCounts(0, 0, counts.unknown(), -counts.unknown(), 0, 0, 0));
    }
}
