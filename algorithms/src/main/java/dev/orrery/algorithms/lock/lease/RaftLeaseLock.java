package dev.orrery.algorithms.lock.lease;

import dev.orrery.algorithms.lock.DistributedLock;
import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.algorithms.lock.queue.LeaseOptions;
import dev.orrery.algorithms.lock.raft.CommandClient;
import dev.orrery.algorithms.lock.raft.ReplicatedLock;
import dev.orrery.algorithms.lock.system.LockAlgorithm;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions.ReadMode;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.raft.RaftSettings;
import dev.orrery.algorithms.raft.group.GroupMember;
import dev.orrery.algorithms.raft.kv.RaftRoster;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.ArrayList;
import java.util.List;

/** The system {@code raft-lease-lock}. */
public final class RaftLeaseLock extends ReplicatedLock {
    @Override
    public String name() {
        return "raft-lease-lock";
    }

    @Override
    public String description() {
        return "A lock like the one in etcd's client library: each client puts a key under its lease, and the oldest"
                + " key holds the lock. Each acquisition takes two commits. Waiting clients poll, and check their"
                + " own key before they enter.";
    }

    @Override
    protected List<Option<?>> ownOptions() {
        return withRaftOptions(
                LeaseOptions.LEASE,
                LeaseOptions.DRIFT,
                LeaseOptions.RENEWAL_TIMEOUT,
                LeaseOptions.RENEWAL_INTERVAL,
                POLL,
                SnapshotOptions.AFTER);
    }

    @Override
    protected List<EventType> ownEvents() {
        List<EventType> events = new ArrayList<>(super.ownEvents());
        events.add(new EventType(
                "lease-expired", "", "The leader has not heard from a client for the duration of a lease."));
        return events;
    }

    @Override
    protected LockAlgorithm algorithm(List<NodeId> servers, Options options, long retryNanos, LockRules rules) {
        Lease lease = LeaseOptions.renewedLease(options);
        long poll = options.get(POLL);
        RaftOptions raft = RaftSettings.embedded(options, ReadMode.READ_INDEX, options.get(SnapshotOptions.AFTER));
        RaftRoster roster = new RaftRoster(servers);
        return new LockAlgorithm() {
            @Override
            public List<List<NodeId>> electorates() {
                return roster.electorates();
            }

            @Override
            public Process server(Host host) {
                LeaseTable table = new LeaseTable();
                return roster.booted(
                        host.self(),
                        new GroupMember<>(
                                        host,
                                        servers,
                                        raft,
                                        new RaftRules(),
                                        table,
                                        EffectListener.NONE,
                                        commands -> new Lessor(host, table, commands, lease.checkInterval(), rules))
                                .raft());
            }

            @Override
            public DistributedLock lock(Host host, Driver driver) {
                CommandClient keepAlives = commands(host, driver.another(), roster, lease, retryNanos);
                LeaseSession session = new LeaseSession(host, keepAlives, lease);
                CommandClient table = commands(host, driver, roster, lease, retryNanos);
                return new LeaseLock(host, session, table, poll, lease.keepAliveInterval(), rules);
            }
        };
    }
}
