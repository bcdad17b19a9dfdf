package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.history.KeyRange;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The latest reads of a leader, by key and by range. No later transaction may write below them, or add a key to a range. */
final class ReadMarks {
    private final Map<@Nullable Object, Mark> keys = new LinkedHashMap<>();
    private final Map<KeyRange, Mark> ranges = new LinkedHashMap<>();

    /** The latest read; the reader is null if there were several at this time. */
    private record Mark(long at, @Nullable TransactionId reader) {
        static Mark latest(Mark one, Mark other) {
            if (one.at != other.at) {
                return one.at > other.at ? one : other;
            }
            return Objects.equals(one.reader, other.reader) ? one : new Mark(one.at, null);
        }

        /** Returns the earliest time at which a transaction may write what was read; its own reads do not matter. */
        long earliestWrite(TransactionId writer) {
            return writer.equals(reader) ? at : at + 1;
        }
    }

    /** @param key a single key, or a range as a list {@code [from to]} */
    void add(@Nullable Object key, long at, TransactionId reader) {
        KeyRange range = KeyRange.of(key);
        if (range == null) {
            keys.merge(key, new Mark(at, reader), Mark::latest);
        } else {
            ranges.merge(range, new Mark(at, reader), Mark::latest);
        }
    }

    /** Returns the earliest time at which a transaction may write a key; 0 if nothing was read there. */
    long earliestWrite(@Nullable Object key, TransactionId writer) {
        Mark ofKey = keys.get(key);
        long earliest = ofKey == null ? 0 : ofKey.earliestWrite(writer);
        for (Map.Entry<KeyRange, Mark> ofRange : ranges.entrySet()) {
            if (ofRange.getKey().contains(key)) {
                earliest = Math.max(earliest, ofRange.getValue().earliestWrite(writer));
            }
        }
        return earliest;
    }
}
