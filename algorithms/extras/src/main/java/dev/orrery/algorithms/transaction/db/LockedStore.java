package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.transaction.lock.LockMode;
import dev.orrery.algorithms.transaction.lock.LockTable;
import dev.orrery.algorithms.transaction.lock.RangeLocks;
import dev.orrery.sim.history.KeyRange;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The committed values of a server, and the locks on its keys, according to the isolation level. */
final class LockedStore {
    /** The object that stands for all keys. No key and no gap is equal to it. */
    private static final Object TABLE = List.of("all keys");

    private final DbOptions options;
    private final DbRules rules;
    private final LockTable locks;
    private final RangeLocks ranges;
    private final NavigableMap<@Nullable Object, Object> values = new TreeMap<>(KeyRange.ORDER);

    LockedStore(DbOptions options, DbRules rules, LockTable locks) {
        this.options = options;
        this.rules = rules;
        this.locks = locks;
        ranges = new RangeLocks(locks, KeyRange.ORDER);
    }

    /** Replaces values; null removes one. */
    void store(Map<@Nullable Object, @Nullable Object> writes) {
        writes.forEach((key, value) -> {
            if (value == null) {
                values.remove(key);
            } else {
                values.put(key, value);
            }
        });
    }

    /** Returns the committed value of a key; null if it has none. */
    @Nullable
    Object value(@Nullable Object key) {
        return values.get(key);
    }

    /** Returns the keys that have a value. */
    Set<@Nullable Object> keys() {
        return Collections.unmodifiableSet(values.keySet());
    }

    /** Locks all that prepared transactions had locked, after all values were restored. */
    void lockAgain(Collection<Part> prepared) {
        values.keySet().forEach(key -> ranges.add(Objects.requireNonNullElse(key, "")));
        // Without them, a range would cover too much.
        prepared.forEach(part -> part.writes.keySet().forEach(key -> ranges.add(object(part, key))));
        for (Part part : prepared) {
            locks.prepare(part.id);
            if (rules.locksPreparedAgain()) {
                lockAll(part);
            }
        }
    }

    /** Locks all that a transaction has read and written, and returns whether no other one stands in its way. */
    boolean lockAll(Part part) {
        return part.reads.stream().allMatch(key -> lockForRead(part, key))
                && part.writes.keySet().stream().allMatch(key -> lockForWrite(part, key));
    }

    /** Requests the locks for a step, and returns whether all are held. */
    boolean lock(Part part, List<?> step) {
        return Procedure.isRead(step)
                ? options.isReadUncommitted() || lockForRead(part, step.get(1))
                : lockForWrite(part, step.get(1));
    }

    private boolean lockForWrite(Part part, @Nullable Object key) {
        return lockTable(part, LockMode.INTENTION_EXCLUSIVE) && ranges.lockForWrite(part.id, object(part, key));
    }

    private boolean lockForRead(Part part, @Nullable Object key) {
        KeyRange range = KeyRange.of(key);
        if (range != null && options.locksTables()) {
            return lockTable(part, rules.respectsIntentions() ? LockMode.SHARED : LockMode.INTENTION_SHARED);
        }
        return range == null
                ? lockTable(part, LockMode.INTENTION_SHARED)
                        && ranges.acquire(part.id, object(part, key), rules.readMode())
                : ranges.lockRange(part.id, range.from(), range.to(), options.preventsPhantoms() && rules.locksGaps());
    }

    /** Locks all keys, or announces a lock on one of them (Gray et al., 1976). Nothing is to be done if no transaction locks all of them. */
    private boolean lockTable(Part part, LockMode mode) {
        return !options.locksTables() || ranges.acquire(part.id, TABLE, mode);
    }

    /** Returns the object that the lock of a key is on. */
    private Object object(Part part, @Nullable Object key) {
        return rules.sharesLocks() ? Objects.requireNonNullElse(key, "") : key + " of " + part.id.coordinator();
    }

    /**
     * Executes a step whose locks are held, and returns it with its result.
     *
     * @param running all transactions on this server, whose writes are visible at the level read-uncommitted
     */
    Object execute(Part part, List<?> step, Collection<Part> running) {
        Object key = step.get(1);
        if (!Procedure.isRead(step)) {
            part.writes.put(key, Procedure.written(step, current(part, key)));
            return step;
        }
        KeyRange range = KeyRange.of(key);
        if (range != null) {
            return readRange(part, range, running);
        }
        if (options.isReadUncommitted()) {
            return Procedure.step("r", key, latest(part, key, running));
        }
        Object value = current(part, key);
        if (releasesReadLocks() && locks.held(part.id, object(part, key)) == LockMode.SHARED) {
            locks.release(part.id, object(part, key));
        } else {
            part.reads.add(key);
        }
        return Procedure.step("r", key, value);
    }

    private boolean releasesReadLocks() {
        return options.isReadCommitted() || !rules.keepsReadLocks();
    }

    private Object readRange(Part part, KeyRange range, Collection<Part> running) {
        Map<@Nullable Object, @Nullable Object> visible = new LinkedHashMap<>(range.within(values));
        if (options.isReadUncommitted()) {
            running.forEach(other -> visible.putAll(other.writes));
        }
        visible.putAll(part.writes);
        if (releasesReadLocks()) {
            ranges.releaseRange(part.id, range.from(), range.to());
        } else if (!options.isReadUncommitted()) {
            part.reads.add(List.of(range.from(), range.to()));
        }
        return Procedure.predicateRead(range, visible);
    }

    private @Nullable Object current(Part part, @Nullable Object key) {
        return part.writes.containsKey(key) ? part.writes.get(key) : values.get(key);
    }

    /** Returns the latest value, even if the transaction that wrote it has not committed. Only one can have written the key. */
    private @Nullable Object latest(Part reader, @Nullable Object key, Collection<Part> running) {
        for (Part part : running) {
            if (part.writes.containsKey(key)) {
                return part.writes.get(key);
            }
        }
        return current(reader, key);
    }

    /** Called after a transaction has released its locks: forgets its keys that have no value, and the ends of ranges that it has read. */
    void released(Part part) {
        part.writes.keySet().forEach(key -> forgetMissing(part, key));
        for (Object key : part.reads) {
            KeyRange range = KeyRange.of(key);
            if (range != null) {
                forgetMissing(part, range.from());
                forgetMissing(part, range.to());
            }
        }
    }

    private void forgetMissing(Part part, @Nullable Object key) {
        if (!values.containsKey(key)) {
            ranges.remove(object(part, key));
        }
    }
}
