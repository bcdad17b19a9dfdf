package dev.orrery.algorithms.statemachine.leader;

import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import org.jspecify.annotations.Nullable;

/** The warning about an election timeout with which servers stand for election too early, or all at once. */
public final class ElectionWarning {
    private ElectionWarning() {}

    /**
     * Returns a warning if the heartbeat interval is not shorter than the election timeout, or if all servers have the same timeout; else null.
     *
     * @param heartbeat the interval between a leader's heartbeats, in nanoseconds
     * @param electionTimeout the time for which a follower waits for one, in nanoseconds
     */
    public static @Nullable String of(long heartbeat, DurationRange electionTimeout) {
        if (heartbeat >= electionTimeout.min()) {
            return "with a heartbeat every " + Durations.format(heartbeat) + " and an election-timeout of "
                    + electionTimeout + ", servers start elections while their leader is healthy";
        }
        return electionTimeout.min() < electionTimeout.max()
                ? null
                : "with a fixed election-timeout of " + electionTimeout
                        + ", all servers start elections simultaneously, and it may take a long time until one wins";
    }
}
