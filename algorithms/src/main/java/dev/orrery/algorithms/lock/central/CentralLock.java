package dev.orrery.algorithms.lock.central;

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
import dev.orrery.sim.system.Options;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system {@code central-lock}. */
public final class CentralLock extends LockProvider {
    @Override
    public String name() {
        return "central-lock";
    }

    @Override
    public String description() {
        return "A lock server, n1, that grants a lease on the lock to one client at a time. While the server is"
                + " down, the lock cannot be acquired. After a crash, it waits until all earlier leases have"
                + " expired.";
    }

    @Override
    public int defaultNodes(Options options) {
        return 1;
    }

    @Override
    protected List<Option<?>> ownOptions() {
        return List.of(LeaseOptions.LEASE, LeaseOptions.DRIFT);
    }

    @Override
    protected List<EventType> ownEvents() {
        return List.of(new EventType(
                "lease-expired", "", "The server has not heard from a client for the duration of a lease."));
    }

    @Override
    protected List<String> ownRoles() {
        return List.of("recovering", "server");
    }

    @Override
    protected @Nullable String ownObjection(int locking, Options options) {
        return locking == 1 ? null : "central-lock has one server, not " + locking + ": write 'servers: 1'";
    }

    @Override
    protected LockAlgorithm algorithm(List<NodeId> servers, Options options, long retryNanos, LockRules rules) {
        Lease lease = LeaseOptions.lease(options);
        return new LockAlgorithm() {
            @Override
            public Process server(Host host) {
                return new LockServer(host, lease);
            }

            @Override
            public DistributedLock lock(Host host, Driver driver) {
                return new LockQueueClient(host, servers.get(0), lease, retryNanos);
            }
        };
    }
}
