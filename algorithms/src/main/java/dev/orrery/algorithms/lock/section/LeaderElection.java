package dev.orrery.algorithms.lock.section;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.history.History;
import dev.orrery.sim.node.Clock;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The workload {@code leader-election}: one client holds the lock and works, and the others wait to take over. */
public final class LeaderElection implements WorkloadProvider, WorkloadHooks {
    private static final Option<DurationRange> LENGTH = Option.range(
                    "length",
                    "1s",
                    "Time between the leader's read and its write. The leader repeats this work until it loses the lock.")
            .varied(AnyDuration.SAFE);

    /** The timeout of a standby, which waits for as long as the leader is healthy: one year. */
    private static final long STANDBY_NANOS = 365 * 86_400_000_000_000L;

    private static final String ACQUIRE = "acquire";
    private static final String LEAD = "lead";

    @Override
    public String name() {
        return "leader-election";
    }

    @Override
    public String description() {
        return "One client holds the lock and updates the protected resource until it loses the lock. The other clients wait to take"
                + " over. Reports the takeover time, the time with two leaders, and needless losses of the lease.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(LENGTH);
    }

    /** Returns the leader's operation. The acquisitions follow from it. */
    @Override
    public OperationMix mix() {
        return OperationMix.of(LEAD, 1);
    }

    @Override
    public boolean setsOwnPace() {
        return true;
    }

    /** Returns no checks: a leader never releases the lock, so only the system's checks can tell whether two terms overlapped. */
    @Override
    public List<Check> checks(Options options) {
        return List.of();
    }

    @Override
    public LockUsage lockUsage(Options options, History history, List<LockTerm> terms, long endedAt) {
        return new Leadership(terms, endedAt);
    }

    @Override
    public List<String> ignoredKeys() {
        return List.of("keys");
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        return new Candidates(config.clients(), config.options().get(LENGTH));
    }

    private static final class Candidates implements Workload {
        private final boolean[] leads;
        private final DurationRange length;

        Candidates(int clients, DurationRange length) {
            leads = new boolean[clients];
            this.length = length;
        }

        @Override
        public void started(int client, Clock clock) {
            leads[client] = false;
        }

        @Override
        public long sleepNanos(int client) {
            return 0;
        }

        @Override
        public Invocation next(int client, long ordinal, RandomStream random) {
            return leads[client]
                    ? new Invocation(LEAD, null, random.between(length.min(), length.max()))
                    : new Invocation(ACQUIRE, null, null);
        }

        @Override
        public long timeoutNanos(Invocation invocation, long configured) {
            return invocation.f().equals(ACQUIRE) ? STANDBY_NANOS : configured;
        }

        @Override
        public long workNanos(Invocation invocation) {
            return SectionClient.nanos(invocation, 0);
        }

        @Override
        public void answered(int client, Invocation invocation, @Nullable Object answer) {
            leads[client] = true;
        }

        @Override
        public void failed(int client, Invocation invocation) {
            leads[client] = false;
        }
    }
}
