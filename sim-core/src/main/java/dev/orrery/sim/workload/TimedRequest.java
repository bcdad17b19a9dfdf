package dev.orrery.sim.workload;

import dev.orrery.sim.time.Durations;
import org.jspecify.annotations.Nullable;

/**
 * A request that arrives at a fixed time, such as a line of an access log.
 *
 * @param at the virtual time of its arrival in nanoseconds
 * @param workNanos its service time unless it misses a cache, or {@link #NO_WORK} to let the server's CPU model decide
 * @param key the string that is hashed; empty if it has none
 * @param cached what it means for a cache; null if the key is the entry, and every miss costs the same
 */
public record TimedRequest(
        long at, long workNanos, String key, @Nullable Cached cached) {
    /** The work of a request whose service time is unknown. */
    public static final long NO_WORK = -1;

    /** The service time in nanoseconds of a request that misses the cache, and the entry that it then stores. */
    public record Cached(long missNanos, CacheEntry entry) {}

    /** Creates a request whose key is also its entry in a cache. */
    public TimedRequest(long at, long workNanos, String key) {
        this(at, workNanos, key, null);
    }

    /**
     * Parses the result of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static TimedRequest parse(String text) {
        String[] parts = text.split(" ", 3);
        long at = Durations.parse(parts[0]);
        String work = parts.length < 2 ? "-" : parts[1];
        String key = parts.length < 3 ? "" : parts[2];
        if (!work.contains("|")) {
            return new TimedRequest(at, work.equals("-") ? NO_WORK : Durations.parse(work), key);
        }
        if (!work.matches("[^|]+\\|[^|]+\\|\\d{1,18}\\|\\d{1,12}")) {
            throw new IllegalArgumentException(
                    "with a cache, write the times of a hit and of a miss, the entry's number and its size, as in 2ms|94ms|17|1");
        }
        String[] fields = work.split("\\|", -1);
        CacheEntry entry = new CacheEntry(Long.parseLong(fields[2]), Long.parseLong(fields[3]));
        return new TimedRequest(at, Durations.parse(fields[0]), key, new Cached(Durations.parse(fields[1]), entry));
    }

    /** Returns the service time in nanoseconds if the request misses a cache, without a cost that all misses share. */
    public long missNanos() {
        return cached == null ? workNanos : cached.missNanos;
    }

    /** Returns the time, the work and the key, such as {@code 7ms 94ms /cart}, {@code 7ms - /cart} or {@code 7ms 2ms|94ms|17|1 /cart}. */
    @Override
    public String toString() {
        return Durations.format(at) + " " + (workNanos == NO_WORK ? "-" : Durations.format(workNanos))
                + (cached == null
                        ? ""
                        : "|" + Durations.format(cached.missNanos) + "|" + cached.entry.id() + "|"
                                + cached.entry.size())
                + (key.isEmpty() ? "" : " " + key);
    }
}
