package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A difference between the replicas of a system that must disappear.
 *
 * @param key the key whose values differ, as text; null if the difference does not concern a single key
 * @param what the difference in plain words, such as {@code n1 has [5] and n2 has [5, 6]}
 * @param since virtual nanoseconds at which the difference arose, or {@link #UNKNOWN}
 */
@API(status = STABLE, since = "0.1.0")
public record Disagreement(@Nullable String key, String what, long since) {
    /** The time of a difference whose age follows from the last change of its key. */
    public static final long UNKNOWN = -1;

    /** Creates a difference that has existed since the last change of the key or, without a key, from the beginning. */
    public Disagreement(@Nullable String key, String what) {
        this(key, what, UNKNOWN);
    }
}
