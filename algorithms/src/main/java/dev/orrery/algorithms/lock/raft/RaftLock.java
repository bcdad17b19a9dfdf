package dev.orrery.algorithms.lock.raft;

import dev.orrery.algorithms.lock.DistributedLock;
import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.algorithms.lock.queue.LeaseOptions;
import dev.orrery.algorithms.lock.system.LockAlgorithm;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions.ReadMode;
import dev.orrery.algorithms.raft.RaftSettings;
import dev.orrery.algorithms.raft.kv.RaftRoster;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.Durations;
import java.util.List;

/** The system {@code raft-lock}. */
public final class RaftLock extends ReplicatedLock {
    private static final Option<Long> PERMITS = Option.count(
            "permits",
            1,
            1,
            1000,
            "Number of clients that may hold the lock at the same time. A value above 1 makes it a semaphore, which"
                    + " has no fencing tokens.");

    @Override
    public String name() {
        return "raft-lock";
    }

    @Override
    public String description() {
        return "A fenced lock replicated by Raft: an owner, a queue, increasing fencing tokens, and sessions that expire without"
                + " keep-alives. One commit per operation.";
    }

    @Override
    protected List<Option<?>> ownOptions() {
        return withRaftOptions(
                LeaseOptions.LEASE,
                LeaseOptions.DRIFT,
                LeaseOptions.RENEWAL_TIMEOUT,
                LeaseOptions.RENEWAL_INTERVAL,
                LeaseOptions.EXPIRY_INTERVAL,
                POLL,
                PERMITS,
                LeaseOptions.LOCK_DELAY,
                SnapshotOptions.AFTER);
    }

    @Override
    protected long detectionNanos(Options options) {
        long tick = tick(options);
        return Durations.plus(TableClock.slack(tick), tick);
    }

    private static long tick(Options options) {
        return LeaseOptions.renewedLease(options).checkInterval(options.get(LeaseOptions.EXPIRY_INTERVAL));
    }

    @Override
    protected LockAlgorithm algorithm(List<NodeId> servers, Options options, long retryNanos, LockRules rules) {
        Lease lease = LeaseOptions.renewedLease(options);
        long poll = options.get(POLL);
        int permits = options.get(PERMITS).intValue();
        long delay = options.get(LeaseOptions.LOCK_DELAY);
        long tick = tick(options);
        RaftOptions raft = RaftSettings.embedded(options, ReadMode.LOG, options.get(SnapshotOptions.AFTER));
        RaftRoster roster = new RaftRoster(servers);
        return new LockAlgorithm() {
            @Override
            public List<List<NodeId>> electorates() {
                return roster.electorates();
            }

            @Override
            public Process server(Host host) {
                LockTable table = new LockTable(lease.nanos() + TableClock.slack(tick), permits, delay);
                return roster.booted(host.self(), TableClock.server(host, servers, table, tick, raft));
            }

            @Override
            public DistributedLock lock(Host host, Driver driver) {
                CommandClient table = commands(host, driver, roster, lease, retryNanos);
                return new RaftLockClient(host, table, lease, poll, permits);
            }
        };
    }
}
