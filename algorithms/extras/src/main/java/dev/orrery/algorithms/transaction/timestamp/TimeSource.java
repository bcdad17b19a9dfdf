package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.transaction.timestamp.GroupRequest.TakeTimestamp;
import dev.orrery.sim.node.Clock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The source of the timestamps of transactions, on the server that coordinates them. All are in nanoseconds, and greater than 0. */
interface TimeSource {

    /**
     * The point in the order of transactions at which one reads.
     *
     * @param at versions up to this timestamp are visible
     * @param until the end of the uncertainty interval: newer versions up to this timestamp may have been committed before the transaction
     *     began; {@code at} if there is no uncertainty
     */
    record ReadTime(long at, long until) {}

    /**
     * Takes the time of a new transaction.
     *
     * @param seen the latest timestamp that its client has seen
     * @param isWanted returns whether to retry after a failure
     */
    void begin(long seen, BooleanSupplier isWanted, Consumer<ReadTime> then);

    /** Takes a timestamp for a transaction that cannot commit at its present one, because keys were read or written later. */
    void atLeast(long timestamp, LongConsumer then);

    /** Returns the time until a timestamp has passed on all servers, in nanoseconds; 0 if it has, or if no clock is involved. */
    default long untilPast(long timestamp) {
        return 0;
    }

    /** Returns the time for which a transaction with a timestamp must wait before it commits, in nanoseconds. */
    default long commitWait(long timestamp) {
        return 0;
    }

    /** Returns the longest time for which a healthy coordinator is silent during its commit wait, in nanoseconds. */
    default long maxCommitWait() {
        return 0;
    }

    /** Returns whether a timestamp can come from a clock within the bound. Others must not push transactions far into the future. */
    default boolean isPlausible(long timestamp) {
        return true;
    }

    /** Numbers from the first group (Percolator §2.2). They agree with the order of real time, whatever clocks show. */
    record Oracle(GroupCalls calls) implements TimeSource {
        @Override
        public void begin(long seen, BooleanSupplier isWanted, Consumer<ReadTime> then) {
            take(0, isWanted, number -> then.accept(new ReadTime(number, number)));
        }

        @Override
        public void atLeast(long timestamp, LongConsumer then) {
            take(timestamp, () -> true, then);
        }

        private void take(long atLeast, BooleanSupplier isWanted, LongConsumer then) {
            calls.call(new TakeTimestamp(0, atLeast), isWanted, answer -> {
                if (answer instanceof GroupAnswer.Timestamp taken) {
                    then.accept(taken.timestamp());
                }
            });
        }
    }

    /**
     * A hybrid logical clock: it shows the time of day, and is always ahead of all timestamps seen. The counter of the paper is the last digits of
     * the nanoseconds.
     */
    final class Hybrid implements TimeSource {
        /** More than the counter adds between two readings of the clock. */
        static final long COUNTER_NANOS = 1_000;

        private final Clock clock;
        private final long boundNanos;
        private long last;

        /** @param boundNanos maximum difference between a clock and the true time */
        Hybrid(Clock clock, long boundNanos) {
            this.clock = clock;
            this.boundNanos = boundNanos;
        }

        @Override
        public void begin(long seen, BooleanSupplier isWanted, Consumer<ReadTime> then) {
            last = Math.max(clock.wall(), Math.max(last, seen) + 1);
            then.accept(new ReadTime(last, last + 2 * boundNanos + COUNTER_NANOS));
        }

        @Override
        public void atLeast(long timestamp, LongConsumer then) {
            last = Math.max(last, timestamp);
            then.accept(timestamp);
        }

        @Override
        public long untilPast(long timestamp) {
            return Math.max(0, timestamp - clock.wall());
        }

        @Override
        public boolean isPlausible(long timestamp) {
            return timestamp <= clock.wall() + 4 * boundNanos + 2 * COUNTER_NANOS;
        }
    }

    /** Clocks that know their error, as TrueTime does: the true time is between the earliest and the latest. */
    record Interval(Clock clock, long boundNanos) implements TimeSource {
        @Override
        public void begin(long seen, BooleanSupplier isWanted, Consumer<ReadTime> then) {
            long latest = Math.max(1, clock.wall() + boundNanos);
            then.accept(new ReadTime(latest, latest));
        }

        @Override
        public void atLeast(long timestamp, LongConsumer then) {
            then.accept(timestamp);
        }

        @Override
        public long untilPast(long timestamp) {
            long earliest = clock.wall() - boundNanos;
            return Math.max(0, timestamp + 1 - earliest);
        }

        @Override
        public long commitWait(long timestamp) {
            return untilPast(timestamp);
        }

        /** The wait is twice the bound, and as much again if the fastest clock has pushed a transaction of the slowest clock. */
        @Override
        public long maxCommitWait() {
            return 4 * boundNanos;
        }

        @Override
        public boolean isPlausible(long timestamp) {
            return timestamp <= clock.wall() + 4 * boundNanos + Hybrid.COUNTER_NANOS;
        }
    }
}
