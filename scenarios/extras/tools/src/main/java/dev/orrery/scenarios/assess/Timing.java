package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.time.DurationRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The schedule of an assessment's runs, in nanoseconds. It follows the cluster's timeouts, so that a slower failover never looks safer.
 *
 * @param warmUp the time in which the cluster starts
 * @param fault the duration of a long fault: twice the longest timeout
 * @param pause the duration of a short pause: less than the timeout that starts a failover
 * @param recovery the time from the end of a long fault to the end of the run
 */
public record Timing(long warmUp, long fault, long pause, long recovery) {
    private static final long SECOND = 1_000_000_000L;

    /** The longest timeout that faults outlast. */
    public static final long MAX_TIMEOUT = 600 * SECOND;

    /** Returns the schedule for a cluster. */
    public static Timing of(Scenario cluster) {
        Map<String, String> options = cluster.system().options().texts();
        boolean lagCounts = !options.getOrDefault("min-replicas", "0").equals("0");
        long longest =
                durations(options, ".*timeout|failover-after|lease|.*ttl" + (lagCounts ? "|max-lag" : "")).stream()
                        .mapToLong(DurationRange::max)
                        .max()
                        .orElse(0);
        long failover = failoverTimeout(cluster);
        // The first election starts after one timeout, and a split vote takes another.
        long election = durations(options, "election-timeout").stream()
                .mapToLong(range -> 2 * Math.min(range.max(), MAX_TIMEOUT))
                .max()
                .orElse(0);
        long timeout = Math.min(longest, MAX_TIMEOUT + 1);
        return new Timing(
                Math.max(election, cluster.fixedWarmUp() == 0 ? 3 * SECOND : cluster.fixedWarmUp()),
                Math.max(10 * SECOND, 2 * timeout),
                Math.min(10 * SECOND, failover / 5 * 4),
                Math.max(15 * SECOND, timeout + timeout / 2));
    }

    /** Returns the shortest timeout that starts a failover, in nanoseconds. */
    static long failoverTimeout(Scenario cluster) {
        return durations(cluster.system().options().texts(), "election-timeout|failover-after").stream()
                .mapToLong(DurationRange::min)
                .min()
                .orElse(SECOND);
    }

    private static List<DurationRange> durations(Map<String, String> options, String names) {
        List<DurationRange> durations = new ArrayList<>();
        options.forEach((name, value) -> {
            if (name.matches(names) && value.matches("([0-9.]+(ns|us|ms|s|m|h) *)+")) {
                durations.add(DurationRange.parse(value));
            }
        });
        return durations;
    }

    /** Returns whether the faults outlast all of the cluster's timeouts. */
    public boolean outlastsTimeouts() {
        return fault <= 2 * MAX_TIMEOUT;
    }

    /** Returns the time at which a failure mode starts. */
    long begin() {
        return warmUp + 5 * SECOND;
    }

    /** Returns the time at which a second fault starts, just before the first long fault ends. */
    long second() {
        return begin() + fault - SECOND;
    }

    long end() {
        return begin() + fault + recovery;
    }
}
