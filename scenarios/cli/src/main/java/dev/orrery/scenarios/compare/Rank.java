package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.MetricKind;

/** The importance of a difference to users, the highest first. */
enum Rank {
    CHECKS,
    THRESHOLDS,
    /** A metric that a threshold limits. */
    LIMITED,
    SERVICE,
    LATENCY,
    /** A metric that clients do not notice. It can be a cost, but decides nothing. */
    INTERNAL,
    /** A difference that is too small to matter, has no better direction, or repeats another metric. */
    NONE;

    /** The fraction of the larger value from which a difference matters. */
    static final double MIN_CHANGE = 0.05;

    /** The percentage points from which a difference in answered requests outweighs latency. */
    private static final double MIN_POINTS = 1;

    /** Returns the rank of a metric without a limit. */
    static Rank of(ComparedMeasure metric) {
        return switch (metric.kind()) {
            case CHECK -> CHECKS;
            case THRESHOLD -> THRESHOLDS;
            case FAILED_RUNS, OPERATION_LATENCY, LEADER_REQUESTS, ZONE, EVENT, OWN, ONLY_LIMITED -> NONE;
            case WHOLE_RUN -> of(metric.measure());
        };
    }

    private static Rank of(MetricKind measure) {
        return switch (measure) {
            case ANSWERED, WRITES_LOST, TAKEOVER, NEEDLESS_LOSSES, DUPLICATE_RUNS, MISSED_PERIODS -> SERVICE;
            case PERCENTILE, MEAN, UNAVAILABLE, THROUGHPUT, SEVERAL_HOLDERS -> LATENCY;
            case REPLICA_LAG, SEVERAL_LEADERS, OWNERSHIP_BALANCE, KEY_BALANCE, REQUEST_BALANCE, HIT_RATE -> INTERNAL;
            case MAX,
                    FAILED,
                    UNKNOWN,
                    MESSAGES,
                    MAELSTROM_MESSAGES,
                    MOVED_KEYS,
                    EVENT,
                    FAILED_RUNS,
                    OWN_NUMBER,
                    OWN_DURATION -> NONE;
        };
    }

    /** Returns the rank of the difference between two values, in either order, for a metric with this rank. */
    Rank between(ComparedMeasure metric, double one, double other) {
        double low = Math.min(one, other);
        double high = Math.max(one, other);
        boolean isAnswered = metric.measure() == MetricKind.ANSWERED;
        boolean matters = isAnswered
                ? high - low >= MIN_POINTS || matters(100 - high, 100 - low)
                : matters(low, high) && !metric.isJustLatency(high);
        if (!matters || this == NONE) {
            return NONE;
        } else if (this == SERVICE && isAnswered && high - low < MIN_POINTS) {
            return LATENCY;
        }
        return this == LATENCY && metric.name().endsWith(".p50") && high >= 2 * low ? SERVICE : this;
    }

    /** Returns whether a difference of this rank can name a winner. */
    boolean decides() {
        return compareTo(INTERNAL) < 0;
    }

    static boolean matters(double low, double high) {
        return high - low > MIN_CHANGE * high;
    }
}
