package dev.orrery.algorithms.transaction.db;

import dev.orrery.sim.history.KeyRange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The fencing tokens that a server has seen. If the lease of a transaction's locks ended, another one may have had them since, with a greater token.
 * Then this server refuses the first one.
 */
final class TokenGuard {
    private static final int MAX_RANGES = 1000;

    /** By key, the greatest token of a transaction that has read it, or has computed a new value from the present one. */
    private final Map<@Nullable Object, Long> used = new TreeMap<>(KeyRange.ORDER);
    /** By key, the greatest token of a committed write. */
    private final TreeMap<@Nullable Object, Long> written = new TreeMap<>(KeyRange.ORDER);

    private final Deque<RangeRead> ranges = new ArrayDeque<>();
    /** The token below which all are refused, because this server does not know what it had seen. */
    private long lowest;

    private record RangeRead(KeyRange range, long token, Part reader) {}

    /** Begins after a restart, with a token greater than all that this server may have seen. */
    void begin(long token) {
        lowest = token;
    }

    /** Records that a transaction has executed a step. */
    void executed(Part part, List<?> step) {
        Object key = step.get(1);
        part.tokens.put(key, part.token);
        KeyRange range = KeyRange.of(key);
        if (range != null) {
            ranges.add(new RangeRead(range, part.token, part));
            if (ranges.size() > MAX_RANGES) {
                lowest = Math.max(lowest, ranges.remove().token());
            }
        } else {
            used.merge(key, part.token, Math::max);
        }
    }

    /** Returns whether no other transaction has had a lock since this one got it. */
    boolean admits(Part part) {
        return part.tokens.values().stream().allMatch(token -> token >= lowest)
                && part.reads.stream().allMatch(key -> latestWrite(key) <= token(part, key))
                && part.writes.keySet().stream().allMatch(key -> latestUse(part, key) <= token(part, key));
    }

    private static long token(Part part, @Nullable Object key) {
        return part.tokens.getOrDefault(key, 0L);
    }

    private long latestWrite(@Nullable Object key) {
        KeyRange range = KeyRange.of(key);
        return range == null
                ? written.getOrDefault(key, 0L)
                : written.subMap(range.from(), true, range.to(), true).values().stream()
                        .mapToLong(token -> token)
                        .max()
                        .orElse(0);
    }

    private long latestUse(Part part, @Nullable Object key) {
        long latest = Math.max(written.getOrDefault(key, 0L), used.getOrDefault(key, 0L));
        for (RangeRead other : ranges) {
            if (other.reader() != part && other.range().contains(key)) {
                latest = Math.max(latest, other.token());
            }
        }
        return latest;
    }

    void committed(Part part) {
        part.writes.keySet().forEach(key -> written.merge(key, Math.max(lowest, token(part, key)), Math::max));
    }
}
