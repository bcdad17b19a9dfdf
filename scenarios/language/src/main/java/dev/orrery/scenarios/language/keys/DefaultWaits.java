package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.sim.driver.DriverConfig;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.LongStream;

/** The time limits that a scenario does not specify. Each outlasts the waits that the scenario allows, so that it decides no verdict. */
final class DefaultWaits {
    /** The names of the options for which a system waits before it gives up on a failed leader, holder or server. */
    private static final String FAILOVER_TIMERS = "lease|ttl|lock-delay|failover-after|.*timeout";

    private DefaultWaits() {}

    /** Returns the nanoseconds that a heal allows. A failover can start a timer again, and a client may first wait for a lost request. */
    static long convergeWithin(SystemSpec system, WorkloadSpec workload) {
        long timer = failoverTimer(system);
        return Math.max(HealKeys.CONVERGE_NANOS, Math.max(repeated(timer, 3), repeated(workload.timeout(), 2)));
    }

    /** Returns the clients' timeout in nanoseconds, which is at least the workload's own default. */
    static long timeout(SystemSpec system, WorkloadSpec workload, List<Threshold> thresholds, long duration) {
        DriverConfig driver = workload.driver();
        long longest = LongStream.concat(
                        LongStream.of(
                                repeated(
                                        system.longestDuration(
                                                option -> option.name().endsWith("timeout")),
                                        1 + retries(system)),
                                repeated(
                                        driver.attemptTimeoutNanos(),
                                        Math.max(1, driver.retry().maxAttempts()))),
                        thresholds.stream().mapToLong(limit -> allowedWait(limit, system, duration)))
                .max()
                .orElseThrow();
        return Math.max(workload.timeout(), repeated(longest, 2));
    }

    /** A mean allows a few requests to wait for much longer than its limit, and a percentage allows them to wait for a failover. */
    private static long allowedWait(Threshold limit, SystemSpec system, long duration) {
        MetricKind kind = limit.metric().kind();
        if (!kind.isLatency()) {
            return kind.isShare() && !limit.expectsHarm() ? failoverTimer(system) : 0;
        }
        long nanos =
                limit.limit().min(BigDecimal.valueOf(Scenario.MAX_DURATION)).longValue();
        return kind == MetricKind.MEAN ? Math.max(nanos, duration) : nanos;
    }

    private static long failoverTimer(SystemSpec system) {
        return system.longestDuration(option -> option.name().matches(FAILOVER_TIMERS));
    }

    private static long retries(SystemSpec system) {
        return system.provider().options().stream()
                .filter(option -> option.name().equals("retries"))
                .mapToLong(option -> system.options().get(option) instanceof Long count ? count : 0)
                .sum();
    }

    private static long repeated(long nanos, long times) {
        return nanos > Scenario.MAX_DURATION / Math.max(1, times) ? Scenario.MAX_DURATION : nanos * times;
    }
}
