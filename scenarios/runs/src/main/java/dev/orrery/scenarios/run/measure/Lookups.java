package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.run.play.PlayedRun;
import java.math.BigDecimal;
import java.util.Optional;

/** The lookups in the caches of a load balancer's servers. */
record Lookups(long hits, long misses) {

    /** Counts the lookups of the requests that were sent in a period of virtual nanoseconds. */
    static Lookups between(PlayedRun played, long from, long until) {
        return played.system().hooks().backends(from, Math.min(until, played.measuredUntil())).stream()
                .map(server -> new Lookups(server.hits(), server.misses()))
                .reduce(new Lookups(0, 0), Lookups::plus);
    }

    Lookups plus(Lookups other) {
        return new Lookups(hits + other.hits, misses + other.misses);
    }

    /** Returns the percentage of hits; empty if there was no lookup. */
    Optional<BigDecimal> hitRate() {
        return MetricKind.ratio(hits, 100, hits + misses);
    }
}
