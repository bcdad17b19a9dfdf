package dev.orrery.algorithms.transaction.service;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The answer to a transaction that requests locks. */
public sealed interface LockAnswer {
    /** Returns it as a value, as the result of a command contains it. */
    Object toValue();

    /** Returns the answer that {@link #toValue} wrote. */
    static LockAnswer of(@Nullable Object value) {
        if (value instanceof Long token) {
            return new Granted(token);
        }
        List<?> parts = (List<?>) Objects.requireNonNull(value);
        if (parts.size() == 3) {
            return new Refused((String) parts.get(0), parts.get(1), (String) parts.get(2));
        }
        Set<TransactionId> holders = new TreeSet<>();
        ((List<?>) parts.get(1)).forEach(holder -> holders.add(TransactionId.of(holder)));
        return new Waits(Objects.requireNonNull(parts.get(0)), holders);
    }

    /**
     * All locks are held.
     *
     * @param token a number greater than those of all earlier holders of these locks
     */
    record Granted(long token) implements LockAnswer {
        @Override
        public Object toValue() {
            return token;
        }
    }

    /**
     * The transaction must be aborted.
     *
     * @param cause a few words that are the same for all such aborts
     * @param key the key that it could not lock; null if it has lost its locks
     * @param details the other transactions, as a text
     */
    record Refused(String cause, @Nullable Object key, String details) implements LockAnswer {
        @Override
        public Object toValue() {
            return Collections.unmodifiableList(Arrays.asList(cause, key, details));
        }
    }

    /** The transaction waits for others at a key. Another answer will follow. */
    record Waits(Object key, Set<TransactionId> holders) implements LockAnswer {
        @Override
        public Object toValue() {
            return List.of(key, holders.stream().map(TransactionId::state).toList());
        }
    }
}
