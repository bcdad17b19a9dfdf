package dev.orrery.algorithms.lock.peer;

import dev.orrery.algorithms.lock.DistributedLock;
import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.algorithms.lock.queue.LeaseOptions;
import dev.orrery.algorithms.lock.queue.LockQueueClient;
import dev.orrery.algorithms.lock.system.LockAlgorithm;
import dev.orrery.algorithms.lock.system.LockProvider;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import java.util.ArrayList;
import java.util.List;

/** A lock of peers. Client c1 uses n1, c2 uses n2, and so on; with more clients than peers, it starts again with n1. */
public abstract class PeerLock extends LockProvider {
    /** The time after which an unacknowledged message is sent again. */
    protected static final Option<Long> RETRANSMIT = Option.duration(
                    "retransmit",
                    "1s",
                    "Time after which a peer resends an unacknowledged message. Should exceed a round trip.")
            .varied(AnyDuration.SAFE);

    /** The time after which a silent peer is considered crashed. */
    protected static final Option<Long> LEAVE_OUT = Option.duration(
            "leave-out-after",
            "1h",
            "Time without an acknowledgement after which a peer is considered crashed. One lease later, when its"
                    + " client's lease has also expired, the peer is permanently excluded. If this is shorter than"
                    + " the run, the others can continue after a crash, but a peer that is only slow or partitioned"
                    + " then breaks mutual exclusion.");

    /** Returns the silence after which a peer is excluded, in nanoseconds. Its client may hold the lock for a lease after its crash. */
    protected static long leftOutAfter(Options options) {
        return options.get(LEAVE_OUT) + options.get(LeaseOptions.LEASE);
    }

    /** Creates a peer. */
    protected abstract Process peer(Host host, List<NodeId> peers, Lease lease, Options options, LockRules rules);

    /** Returns the options of one algorithm, beside those of all peers. */
    protected List<Option<?>> peerOptions() {
        return List.of(RETRANSMIT);
    }

    @Override
    protected final List<Option<?>> ownOptions() {
        List<Option<?>> all = new ArrayList<>(peerOptions());
        all.addAll(List.of(LeaseOptions.LEASE, LeaseOptions.DRIFT));
        return all;
    }

    @Override
    protected List<EventType> ownEvents() {
        return List.of(
                new EventType("requested", "", "A peer requests the lock from the others, for its client."),
                new EventType("entered", "fence", "A peer enters the critical section, with this fencing token."),
                new EventType("peer-left-out", "peer", "A peer considers another one crashed and excludes it."),
                new EventType("left", "", "A peer leaves the critical section and informs the others."),
                new EventType(
                        "lease-expired", "", "A peer has not heard from its client for the duration of a lease."));
    }

    /** Returns whether a peer takes part again after a restart. */
    protected boolean recovers() {
        return false;
    }

    @Override
    public final boolean tolerates(String fault, Options options) {
        return super.tolerates(fault, options) && (recovers() || !(fault.equals("kill") || fault.equals("stop")));
    }

    @Override
    protected final List<String> ownRoles() {
        return List.of("recovering", "idle", "waiting", "inside", "halted");
    }

    @Override
    protected final LockAlgorithm algorithm(List<NodeId> servers, Options options, long retryNanos, LockRules rules) {
        Lease lease = LeaseOptions.lease(options);
        return new LockAlgorithm() {
            /** Makes each peer a group, because one unreachable peer can block the lock. */
            @Override
            public List<List<NodeId>> electorates() {
                return servers.stream().map(List::of).toList();
            }

            @Override
            public Process server(Host host) {
                return peer(host, servers, lease, options, rules);
            }

            @Override
            public DistributedLock lock(Host host, Driver driver) {
                // Clients have higher node numbers than the servers and the resource.
                int client = host.self().index() - servers.size() - 1;
                return new LockQueueClient(host, servers.get(Math.floorMod(client, servers.size())), lease, retryNanos);
            }
        };
    }
}
