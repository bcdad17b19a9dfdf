package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.MetricKind;

/** The importance of a difference to users, the highest first. */
enum Rank {
    CHECKS,
    THRESHOLDS,
    SERVICE,
    LATENCY,
    INTERNAL,
    /** A difference that is too small to matter, has no better direction, or repeats another metric. */
    NONE;

    /** The fraction of the larger value from which a difference matters. */
    private static final double MIN_CHANGE = 0.05;

    /** The percentage points from which a difference in answered requests outweighs latency. */
    private static final double MIN_POINTS = 1;

    /** Returns the usual rank of a metric. */
    static Rank of(ComparedMeasure metric) {
        return switch (metric.kind()) {
            case CHECK -> CHECKS;
            case THRESHOLD -> THRESHOLDS;
            case FAILED_RUNS, OPERATION_LATENCY, LEADER_REQUESTS, ZONE, EVENT, OWN -> NONE;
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

    /** Returns the rank of the difference between two values of a metric, in either order. */
    static Rank of(ComparedMeasure metric, double one, double other) {
        double low = Math.min(one, other);
        double high = Math.max(one, other);
        if (metric.equals(ComparedMeasure.ANSWERED)) {
            return high - low >= MIN_POINTS ? SERVICE : matters(100 - high, 100 - low) ? LATENCY : NONE;
        } else if (!matters(low, high) || metric.isJustLatency(high)) {
            return NONE;
        }
        return metric.isColumn() && metric.name().endsWith(".p50") && high >= 2 * low ? SERVICE : of(metric);
    }

    static boolean matters(double low, double high) {
        return high - low > MIN_CHANGE * high;
    }
}
