package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.lock.raft.TableClock;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.transaction.lock.DeadlockPolicy;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.service.LockService;
import dev.orrery.algorithms.transaction.service.LockServiceClient;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.NodeConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The servers and clients of one run. */
final class DbCluster implements Cluster, ClusterHooks {
    private static final int TICKS_PER_LEASE = 4;

    private final List<NodeId> servers;
    private final List<NodeId> lockServers;
    private final RaftOptions raft;
    private final long leaseNanos;
    private final DbOptions options;
    private final Database database;
    private final KeyOwners owners;
    private final Map<NodeId, DbServer> latest = new TreeMap<>();
    private final NodeConditions conditions = new NodeConditions(this::missingServers);
    private LongSupplier now = () -> 0;
    private final LockReport report = new LockReport(() -> now.getAsLong());

    /**
     * Creates a cluster.
     *
     * @param servers the servers with the data
     * @param lockServers the servers of the lock service; none if the locks are where the data is
     * @param leaseNanos the length of a lease at the lock service
     * @param replicas the number of servers that store each key
     */
    DbCluster(
            List<NodeId> servers,
            List<NodeId> lockServers,
            RaftOptions raft,
            DbOptions options,
            DbRules rules,
            long leaseNanos,
            int replicas) {
        this.servers = List.copyOf(servers);
        this.lockServers = List.copyOf(lockServers);
        this.raft = raft;
        this.leaseNanos = leaseNanos;
        this.options = options;
        owners = new KeyOwners(servers, replicas);
        // The lock service prevents deadlocks. Elsewhere, transactions wait only for those in doubt.
        DbOptions ofServers = lockServers.isEmpty() ? options : options.with(DeadlockPolicy.TIMEOUT);
        database = new Database(ofServers, rules, owners, report);
    }

    @Override
    public Process server(Host host) {
        if (lockServers.contains(host.self())) {
            return lockServer(host);
        }
        LockServiceClient service = lockServers.isEmpty() ? null : new LockServiceClient(host, lockServers, leaseNanos);
        DbServer server = new DbServer(host, servers.get(0), database, service);
        latest.put(host.self(), server);
        return server;
    }

    private Process lockServer(Host host) {
        long tick = leaseNanos / TICKS_PER_LEASE;
        LockService state = new LockService(options.policy(), leaseNanos + TableClock.slack(tick));
        return TableClock.server(host, lockServers, state, tick, raft);
    }

    @Override
    public Client client(Host host) {
        return new DbClient(host, servers, options.resendNanos());
    }

    /** Returns each server with data by itself, since the others cannot replace its keys. */
    @Override
    public List<List<NodeId>> electorates() {
        List<List<NodeId>> electorates = new ArrayList<>();
        if (!lockServers.isEmpty()) {
            electorates.add(lockServers);
        }
        servers.forEach(server -> electorates.add(List.of(server)));
        return electorates;
    }

    @Override
    public Observer observer() {
        return Observer.all(conditions, new Observer() {
            @Override
            public void enters(Simulation simulation) {
                now = simulation::now;
            }

            @Override
            public void down(NodeId node, long at) {
                if (servers.contains(node)) {
                    report.failed(node);
                }
            }
        });
    }

    @Override
    public Observer recorder() {
        return report;
    }

    @Override
    public List<Exhibit> exhibits() {
        return report.exhibits();
    }

    @Override
    public StallReason stallReason() {
        return report::reasonBetween;
    }

    @Override
    public List<Fact> facts() {
        return conditions.facts();
    }

    /** Each server is needed for its own keys. */
    private List<String> missingServers(NodeConditions now) {
        return now.lackOfQuorum(servers, servers.size(), "servers");
    }

    /** Returns the locks of transactions that are still held, except those of the last second, and the keys whose replicas differ. */
    @Override
    public List<Disagreement> disagreements(List<NodeId> healed) {
        List<Disagreement> differences = new ArrayList<>();
        latest.forEach((node, server) -> {
            if (healed.contains(node)) {
                addLocks(differences, node, server.engine(), now.getAsLong());
                addReplicas(differences, node, healed);
            }
        });
        return differences;
    }

    /** Adds the keys of a server that have another value on a later one, or none, although no transaction is about to write there. */
    private void addReplicas(List<Disagreement> differences, NodeId node, List<NodeId> healed) {
        TransactionEngine engine = Objects.requireNonNull(latest.get(node)).engine();
        if (engine == null || owners.replicas() == 1) {
            return;
        }
        for (Object key : engine.keys()) {
            for (NodeId replica : owners.replicas(key)) {
                DbServer server = latest.get(replica);
                TransactionEngine other = server == null || !healed.contains(replica) ? null : server.engine();
                if (other == null || engine.isWritten(key) || other.isWritten(key)) {
                    continue;
                }
                boolean isFirst = node.compareTo(replica) < 0 || other.value(key) == null;
                if (isFirst && !Objects.equals(engine.value(key), other.value(key))) {
                    differences.add(new Disagreement(
                                    String.valueOf(key),
                                    node + " has " + engine.value(key) + " and " + replica + " has " + other.value(key))
                            .ofKind("different-values"));
                }
            }
        }
    }

    /**
     * Adds a difference for each transaction that has locks. Those that are still running are recent.
     *
     * @param now virtual nanoseconds
     */
    static void addLocks(List<Disagreement> differences, NodeId node, @Nullable TransactionEngine engine, long now) {
        if (engine != null) {
            for (TransactionId transaction : engine.lockHolders()) {
                long since = Math.max(0, now - engine.silence(transaction));
                differences.add(
                        new Disagreement(null, node + " holds locks for " + transaction, since).ofKind("locks-held"));
            }
        }
    }
}
