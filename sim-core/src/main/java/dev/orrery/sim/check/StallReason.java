package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Explains an outage. Each system supplies its own, since only it knows its possible causes. */
@FunctionalInterface
@API(status = STABLE, since = "0.1.0")
public interface StallReason {

    /**
     * The reason why no client was answered in this period, in plain words: {@code no leader since 51.2s}, {@code the request is
     * pending on n3}, {@code n2 is 40 entries behind}. Called when the run is over.
     *
     * @param from virtual nanoseconds
     * @param to virtual nanoseconds, at least {@code from}
     * @return the reason, or null if the system finds none
     */
    @Nullable
    String between(long from, long to);
}
