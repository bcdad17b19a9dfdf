package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A difference between replicas that must eventually be resolved.
 *
 * @param key the key whose values differ, as a string, or null if the difference does not concern a single key
 * @param what a description of the difference, such as {@code n1 has [5] and n2 has [5, 6]}
 * @param since the virtual time at which the difference arose, in nanoseconds, or {@link #UNKNOWN}
 * @param kind the kind of the difference, which only bundled systems name; otherwise null
 */
@API(status = STABLE, since = "0.1.0")
public record Disagreement(
        @Nullable String key,
        String what,
        long since,
        @Nullable ViolationKind kind) {
    /** The value of {@code since} for a difference whose age is derived from the last change to its key. */
    public static final long UNKNOWN = -1;

    /** Creates a difference that has existed since the key last changed or, if there is no key, since the start of the run. */
    public Disagreement(@Nullable String key, String what) {
        this(key, what, UNKNOWN);
    }

    /** Creates a difference that arose at a virtual time, in nanoseconds. */
    public Disagreement(@Nullable String key, String what, long since) {
        this(key, what, since, null);
    }

    /** Returns this difference with the name of its kind, in lower case with hyphens. */
    @API(status = API.Status.INTERNAL)
    public Disagreement ofKind(String kind) {
        return new Disagreement(key, what, since, new ViolationKind(kind));
    }
}
