package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions.ReadMode;
import dev.orrery.algorithms.raft.RaftSettings;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system {@code lock-db}: a database on locks and two-phase commit. */
public final class LockDb implements SystemProvider, SystemHooks {
    private static final Option<Long> REPLICAS = Option.count(
            "replicas",
            1,
            1,
            99,
            "Number of servers that store each key. A write needs all of them, and a read needs any one.");

    private static final String HERE = "here";
    private static final String SERVICE = "service";
    private static final int LOCK_SERVERS = 3;

    private static final Option<String> LOCKS = Option.choice(
            "locks",
            HERE,
            List.of(HERE, SERVICE),
            "Location of the locks: here (on the servers that store the data), or service (a replicated lock service"
                    + " on the first three servers, with leases and fencing tokens). With service, the other servers"
                    + " store the data, and reject a transaction if another transaction has since held its locks.");

    private static final Option<Long> LEASE = Option.duration(
                    "lease",
                    "2s",
                    "With locks: service, the time without a keep-alive from a coordinator after which the service"
                            + " grants its locks to others.")
            .varied("100ms")
            .ignoredWith("locks", "here")
            .varied(AnyDuration.SAFE);

    private static final String TWO_PHASE = "two-phase";

    private static final Option<String> COMMIT = Option.choice(
            "commit",
            TWO_PHASE,
            List.of(TWO_PHASE, "one-phase"),
            "Commit protocol. two-phase prepares all servers first. one-phase commits on one server after another,"
                    + " like an application that uses several databases. If one server has restarted or aborted in"
                    + " the meantime, its part of the transaction is missing.");

    @Override
    public String name() {
        return "lock-db";
    }

    @Override
    public String description() {
        return "A database whose keys are sharded across servers. Transactions use strict two-phase locking and"
                + " two-phase commit with presumed abort. While a coordinator is down, its transactions may keep"
                + " their locks.";
    }

    @Override
    public List<Option<?>> options() {
        List<Option<?>> options = new ArrayList<>(DbOptions.ALL);
        options.addAll(List.of(REPLICAS, LOCKS, LEASE, COMMIT));
        RaftSettings.options(/* checkQuorum= */ false)
                .forEach(option -> options.add(option.ignoredWith("locks", HERE)));
        return options;
    }

    @Override
    public @Nullable String doubt(Options options) {
        return options.get(LOCKS).equals(HERE) ? null : RaftSettings.doubt(options);
    }

    @Override
    public @Nullable String validate(int servers, Options options) {
        int withData = servers - (options.get(LOCKS).equals(HERE) ? 0 : LOCK_SERVERS);
        if (withData >= 1 && options.get(REPLICAS) > withData) {
            return "'replicas' must be at most " + withData + ", the number of servers with data";
        }
        String objection = DbOptions.of(options).objection();
        if (objection != null) {
            return objection;
        }
        if (!options.get(COMMIT).equals(TWO_PHASE) && !options.get(LOCKS).equals(HERE)) {
            return "'commit: one-phase' needs 'locks: here'";
        }
        if (options.get(LOCKS).equals(HERE)) {
            return options.get(LEASE).equals(LEASE.initialValue()) ? null : "'lease' needs 'locks: service'";
        }
        return servers <= LOCK_SERVERS
                ? "'locks: service' needs at least 4 servers, 3 for the locks and the others for the data"
                : !DbOptions.of(options).preventsPhantoms()
                        ? "'locks: service' supports only the isolation level serializable"
                        : DbOptions.of(options).locksTables() ? "'range-locks: table' needs 'locks: here'" : null;
    }

    @Override
    public List<String> operations() {
        List<String> operations = new ArrayList<>(Procedure.OPERATIONS);
        operations.add("read");
        return operations;
    }

    @Override
    public String isolationLevel(Options options) {
        return DbOptions.of(options).promisedIsolation();
    }

    /** No other server can take over the keys or the decisions of a server with data. */
    @Override
    public boolean survivesLossOf(int server, int servers, Options options) {
        return options.get(LOCKS).equals(SERVICE) && server < LOCK_SERVERS;
    }

    @Override
    public List<String> roles() {
        return List.of("recovering", "server", "follower", "pre-candidate", "candidate", "leader", "halted");
    }

    @Override
    public List<EventType> events() {
        return List.of(
                new EventType("recovered", "entries", "A server has read its log."),
                new EventType("transaction-aborted", "", "A coordinator has aborted a transaction, and may retry it."),
                new EventType("deadlock", "", "Transactions waited for each other on several servers."),
                new EventType("log-compacted", "entries", "A server has compacted its log."),
                new EventType("leader-elected", "term", "A majority of a group has voted for this server."),
                new EventType("election-started", "term", "A server has started a term and requests votes."),
                new EventType("disk-failed", "", "A read or sync failed; the server retries."),
                new EventType(
                        "log-damaged",
                        "record",
                        "A server halts because synced records are missing, starting with" + " this one."));
    }

    @Override
    public boolean reports(String metric, Options options) {
        return List.of("replica-lag", "several-leaders").contains(metric)
                && options.get(LOCKS).equals(SERVICE);
    }

    @Override
    public List<Check> checks() {
        return List.of(
                new Check.OnNodes(
                        "All servers that take part in a transaction commit it, or all abort it, and none changes its decision"
                                + " (Bernstein, Hadzilacos and Goodman, 1987, AC1 and AC2). A violation means that a part of a transaction"
                                + " took effect without the rest.",
                        AtomicCommitment::new),
                new Check.OnNodes(
                        "A transaction is aborted only in favour of one that started earlier. The oldest transaction"
                                + " therefore always continues, and every transaction eventually becomes the oldest"
                                + " (Rosenkrantz, Stearns and Lewis, 1978). A violation means that a transaction can"
                                + " be aborted repeatedly. Timeouts and the no-wait policy do not guarantee this.",
                        NoStarvation::new),
                new Check.OnNodes(
                        "A transaction is aborted in favour of others only if one of the transactions writes,"
                                + " because reads do not conflict (Eswaran et al., 1976). A violation means that"
                                + " locks are too strong, so transactions are retried needlessly.",
                        NecessaryAborts::new));
    }

    @Override
    public boolean converges() {
        return true;
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        DbOptions own = DbOptions.of(options);
        int lockServers = options.get(LOCKS).equals(SERVICE) ? LOCK_SERVERS : 0;
        return new DbCluster(
                servers.subList(lockServers, servers.size()),
                servers.subList(0, lockServers),
                RaftSettings.embedded(options, ReadMode.LOG, own.maxRecords()),
                options.get(COMMIT).equals(TWO_PHASE) ? own : own.withoutVotes(),
                DbMutants.ALL.rules(options.get(DbOptions.MUTANT)),
                options.get(LEASE),
                options.get(REPLICAS).intValue());
    }
}
