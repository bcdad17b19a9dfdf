package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A transaction on one server. All times are nanoseconds of its monotonic clock. */
final class Part {
    final TransactionId id;
    final long begunAt;
    /** The keys that it has read, and the ranges as lists {@code [from to]}. */
    final Set<@Nullable Object> reads = new LinkedHashSet<>();
    /** The new values, which others see after the commit. */
    final Map<@Nullable Object, @Nullable Object> writes = new LinkedHashMap<>();

    /** By key or range, the fencing token of its lock, if locks come from a service. */
    final Map<@Nullable Object, Long> tokens = new LinkedHashMap<>();

    Phase phase = Phase.ACTIVE;
    /** The fencing token of the latest batch. */
    long token;
    /** The number of the latest batch of steps. */
    int batch = -1;

    List<Object> steps = List.of();
    List<Object> results = new ArrayList<>();
    /** Whether a lock is being requested, so that a grant is seen when the call ends. */
    boolean requesting;

    /** Runs the code that continues it after its latest wait for a lock. */
    Consumer<Runnable> afterWait = Runnable::run;

    long waitingSince;
    long lastNews;
    /** The time of the latest question for the outcome. */
    long askedAt;

    Part(TransactionId id, long begunAt) {
        this.id = id;
        this.begunAt = begunAt;
    }

    /** The phases of a transaction on one server. */
    enum Phase {
        ACTIVE,
        PREPARING,
        PREPARED,
        COMMITTING,
        OVER
    }

    /** Returns whether it has written here, or is about to. */
    boolean isWriter() {
        return !writes.isEmpty() || (isWaiting() && !Procedure.isRead(nextStep()));
    }

    boolean isWaiting() {
        return phase == Phase.ACTIVE && results.size() < steps.size();
    }

    /** Returns the next step to execute, if it {@link #isWaiting}. */
    List<?> nextStep() {
        return (List<?>) steps.get(results.size());
    }
}
