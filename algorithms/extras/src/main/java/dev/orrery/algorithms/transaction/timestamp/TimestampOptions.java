package dev.orrery.algorithms.transaction.timestamp;

/**
 * The options of transactions with timestamps.
 *
 * @param time the source of timestamps: {@code oracle}, {@code hybrid} or {@code interval}
 * @param clockBoundNanos the maximum difference between a clock and the true time
 * @param keepNanos the time for which old versions are kept
 * @param resendNanos the time after which an unanswered message is sent again, and a coordinator counts as silent
 * @param commitsInParallel whether a transaction is committed as soon as all its intents are in place, before the decision is recorded
 */
public record TimestampOptions(
        String time, long clockBoundNanos, long keepNanos, long resendNanos, boolean commitsInParallel) {}
