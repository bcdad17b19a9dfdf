package dev.orrery.algorithms.transaction.service;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import java.util.List;
import java.util.Objects;

/** A request to the {@link LockService}, which a command contains as a value. */
sealed interface LockRequest {
    /** Returns the value that commands contain. */
    List<Object> toValue();

    /** Returns the request that {@link #toValue} wrote. */
    static LockRequest of(Object value) {
        List<?> parts = (List<?>) value;
        return switch (parts.size()) {
            case 0 -> new NextToken();
            case 1 -> new Release(TransactionId.of(parts.get(0)));
            default ->
                new Acquire(
                        TransactionId.of(parts.get(0)),
                        (Long) Objects.requireNonNull(parts.get(1)),
                        List.copyOf((List<?>) parts.get(2)));
        };
    }

    /**
     * Requests the locks for steps, in addition to those that the transaction has.
     *
     * @param batch the number of earlier requests of this transaction
     */
    record Acquire(TransactionId transaction, long batch, List<Object> steps) implements LockRequest {
        @Override
        public List<Object> toValue() {
            return List.of(transaction.state(), batch, steps);
        }
    }

    /** Releases all locks of a transaction, which is over. */
    record Release(TransactionId transaction) implements LockRequest {
        @Override
        public List<Object> toValue() {
            return List.of(transaction.state());
        }
    }

    /** Requests a token greater than all earlier ones, without a lock. */
    record NextToken() implements LockRequest {
        @Override
        public List<Object> toValue() {
            return List.of();
        }
    }
}
