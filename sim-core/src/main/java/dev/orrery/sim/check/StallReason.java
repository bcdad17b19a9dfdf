package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A function that explains an outage. Each system supplies its own, because only the system knows the possible causes. */
@FunctionalInterface
@API(status = STABLE, since = "0.1.0")
public interface StallReason {

    /**
     * Returns the reason why no client received a response in the given period, such as {@code no leader since 51.2s},
     * {@code the request is pending on n3} or {@code n2 is 40 entries behind}. Called after the run.
     *
     * @param from the start of the period, in virtual nanoseconds
     * @param to the end of the period, in virtual nanoseconds; at least {@code from}
     * @return the reason, or null if the system finds none
     */
    @Nullable
    String between(long from, long to);
}
