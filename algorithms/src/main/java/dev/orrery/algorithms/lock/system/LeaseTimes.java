package dev.orrery.algorithms.lock.system;

import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.Durations;
import java.util.Map;

/**
 * The settings that decide how long a failed holder blocks a lock, as written in the scenario.
 *
 * @param lease the lease or TTL, such as {@code 10s}; empty if the lock has none
 * @param detectionNanos the longest time for which servers keep a session beyond its lease; 0 if they expire it on time
 * @param lockDelay the time for which the lock stays unavailable after a lease has expired; empty if there is no delay
 */
record LeaseTimes(String lease, long detectionNanos, String lockDelay) {

    static LeaseTimes of(Options options, long detectionNanos) {
        Map<String, String> texts = options.texts();
        String delay = texts.getOrDefault("lock-delay", "");
        return new LeaseTimes(
                texts.getOrDefault("lease", texts.getOrDefault("ttl", "")),
                detectionNanos,
                delay.matches(".*[1-9].*") ? delay : "");
    }

    /** Returns a relative clause that follows the words "the lock". */
    String clause() {
        if (lease.isEmpty()) {
            return ", which has no lease";
        }
        return ", whose lease is " + lease
                + (detectionNanos == 0
                        ? ""
                        : ", plus up to " + Durations.brief(detectionNanos) + " for 'expiry-interval'")
                + (lockDelay.isEmpty() ? "" : ", followed by a lock delay of " + lockDelay);
    }
}
