package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.multiraft.GroupInvariant;
import dev.orrery.algorithms.multiraft.Groups;
import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions.ReadMode;
import dev.orrery.algorithms.raft.RaftSettings;
import dev.orrery.algorithms.raft.check.RaftChecks;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.algorithms.transaction.timestamp.TimestampCluster;
import dev.orrery.algorithms.transaction.timestamp.TimestampMutants;
import dev.orrery.algorithms.transaction.timestamp.TimestampOptions;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The system {@code raft-txn}: the transactions of {@link LockDb} with a Raft group in place of each server, or transactions with timestamps
 * ({@link TimestampCluster}).
 */
public final class RaftTxn implements SystemProvider, SystemHooks {
    private static final Option<Long> GROUP_SIZE = Option.count(
            "group-size",
            3,
            2,
            99,
            "Number of servers in each Raft group. Any remaining servers join the first groups. The keys are sharded"
                    + " across the groups.");

    private static final Option<Long> GROUPS = Option.count(
            "groups",
            0,
            0,
            1000,
            "Number of Raft groups if groups share servers, as in a cluster with many key ranges. With 0, groups do"
                    + " not share servers. Sharing requires a time option other than locks.");

    private static final String LOCKS = "locks";
    private static final String ORACLE = "oracle";
    private static final String HYBRID = "hybrid";
    private static final String INTERVAL = "interval";
    private static final List<String> TIMESTAMPS = List.of(ORACLE, HYBRID, INTERVAL);

    private static final Option<String> TIME = Option.choice(
                    "time",
                    LOCKS,
                    List.of(LOCKS, ORACLE, HYBRID, INTERVAL),
                    "Concurrency control: locks, or timestamps, with which reads need no locks. Timestamps come from"
                            + " an oracle in the first group, from hybrid logical clocks, or from clocks with a"
                            + " known error interval.")
            .varied("hybrid");

    private static final Option<Long> CLOCK_BOUND = Option.duration(
            "clock-bound",
            "5ms",
            "With time: hybrid or interval, the maximum difference between a server's clock and true time. If clocks"
                    + " are off by more, transactions may miss data that was committed before they started.");

    private static final Option<Long> KEEP_VERSIONS = Option.duration(
                    "keep-versions",
                    "10s",
                    "With time other than locks, the time for which old versions of keys are kept. Transactions that read older ones are aborted.")
            .varied("30ms", "200ms");

    private static final String TWO_PHASE = "two-phase";

    private static final Option<String> COMMIT = Option.choice(
                    "commit",
                    TWO_PHASE,
                    List.of(TWO_PHASE, "parallel"),
                    "Commit protocol. With two-phase, a transaction is committed when its decision is recorded. With"
                            + " parallel, it is committed as soon as all its writes are in place, which saves a"
                            + " round trip and requires a time option other than locks.")
            .varied("parallel");

    /** By option that has an effect only with some values of {@code time}: these values. */
    private static final Map<Option<?>, List<String>> NEEDED_TIME = neededTime();

    private static final Option<String> MUTANT = Option.choice(
            "mutant",
            Mutants.NONE,
            Stream.concat(DbMutants.ALL.codes().stream(), new TimestampMutants().mutants().codes().stream())
                    .distinct()
                    .toList(),
            "Code of a planted bug to enable, to see which check finds it. D codes need time: locks, and T codes"
                    + " need any other value.");

    private static Map<Option<?>, List<String>> neededTime() {
        Map<Option<?>, List<String>> needed = new LinkedHashMap<>();
        DbOptions.ALL.stream()
                .filter(option -> !option.equals(DbOptions.MUTANT) && !option.equals(DbOptions.RESEND))
                .forEach(option -> needed.put(option, List.of(LOCKS)));
        needed.put(CLOCK_BOUND, List.of(HYBRID, INTERVAL));
        needed.put(GROUPS, TIMESTAMPS);
        needed.put(COMMIT, TIMESTAMPS);
        needed.put(KEEP_VERSIONS, TIMESTAMPS);
        return needed;
    }

    @Override
    public String name() {
        return "raft-txn";
    }

    @Override
    public String description() {
        return "The lock-db database with each server replaced by a Raft group. Prepare records and decisions are"
                + " log entries, so transactions finish even if a coordinator fails. Transactions are isolated by"
                + " locks or by timestamps.";
    }

    @Override
    public List<Option<?>> options() {
        List<Option<?>> options =
                new ArrayList<>(List.of(TIME, COMMIT, CLOCK_BOUND, KEEP_VERSIONS, GROUPS, GROUP_SIZE));
        options.addAll(RaftSettings.options(/* checkQuorum= */ true));
        options.add(SnapshotOptions.AFTER);
        DbOptions.ALL.stream()
                .map(option -> option.equals(DbOptions.MUTANT) ? MUTANT : option)
                .forEach(options::add);
        return options;
    }

    @Override
    public @Nullable String doubt(Options options) {
        return RaftSettings.doubt(options);
    }

    @Override
    public @Nullable String validate(int servers, Options options) {
        long size = options.get(GROUP_SIZE);
        if (options.get(GROUPS) > 0 && servers < size) {
            return "groups of " + size + " servers need at least " + size + " servers";
        }
        String time = options.get(TIME);
        for (Map.Entry<Option<?>, List<String>> entry : NEEDED_TIME.entrySet()) {
            Option<?> option = entry.getKey();
            if (!entry.getValue().contains(time) && !options.get(option).equals(option.initialValue())) {
                return "'" + option.name() + "' needs " + timeText(entry.getValue());
            }
        }
        String objection = DbOptions.of(options).objection();
        if (objection != null) {
            return objection;
        }
        String mutant = options.get(MUTANT);
        boolean isOfLocks = DbMutants.ALL.codes().contains(mutant);
        return mutant.equals(Mutants.NONE) || isOfLocks == time.equals(LOCKS)
                ? null
                : "the planted bug " + mutant + " needs " + timeText(isOfLocks ? List.of(LOCKS) : TIMESTAMPS);
    }

    private static String timeText(List<String> times) {
        String text = "'time: " + String.join("', '", times) + "'";
        int last = text.lastIndexOf(", ");
        return last < 0 ? text : text.substring(0, last) + " or " + text.substring(last + 2);
    }

    @Override
    public List<String> operations() {
        return new LockDb().operations();
    }

    @Override
    public String isolationLevel(Options options) {
        return switch (options.get(TIME)) {
            case LOCKS -> DbOptions.of(options).promisedIsolation();
            case HYBRID -> "strong-session-serializable";
            default -> "strict-serializable";
        };
    }

    @Override
    public List<String> transactionChecks(Options options) {
        return options.get(TIME).equals(HYBRID) ? List.of("no-stale-reads") : List.of();
    }

    @Override
    public long clockBound(Options options) {
        return List.of(HYBRID, INTERVAL).contains(options.get(TIME)) ? options.get(CLOCK_BOUND) : Long.MAX_VALUE;
    }

    @Override
    public boolean survivesLossOf(int server, int servers, Options options) {
        return Math.min(servers, options.get(GROUP_SIZE)) >= 3;
    }

    @Override
    public List<String> roles() {
        return List.of("recovering", "follower", "pre-candidate", "candidate", "leader", "halted", "idle");
    }

    @Override
    public List<EventType> events() {
        return new LockDb().events();
    }

    @Override
    public boolean reports(String metric, Options options) {
        return List.of("replica-lag", "several-leaders").contains(metric);
    }

    @Override
    public List<Check> checks() {
        List<Check> checks = new ArrayList<>(new LockDb().checks());
        checks.addAll(GroupInvariant.checks());
        return checks;
    }

    @Override
    public boolean converges() {
        return true;
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        RaftOptions raft = RaftSettings.embedded(options, ReadMode.READ_INDEX, options.get(SnapshotOptions.AFTER));
        int size = options.get(GROUP_SIZE).intValue();
        int count = options.get(GROUPS).intValue();
        Groups groups = count == 0 ? new Groups(servers, size) : new Groups(servers, size, count);
        DbOptions onLocks = DbOptions.of(options);
        String mutant = options.get(MUTANT);
        if (options.get(TIME).equals(LOCKS)) {
            return new GroupCluster(groups, servers, raft, onLocks, DbMutants.ALL.rules(mutant));
        }
        KeyOwners owners = new KeyOwners(groups.names());
        TimestampOptions timestamps = new TimestampOptions(
                options.get(TIME),
                options.get(CLOCK_BOUND),
                options.get(KEEP_VERSIONS),
                onLocks.resendNanos(),
                !options.get(COMMIT).equals(TWO_PHASE));
        return new TimestampCluster(
                groups, servers, raft, timestamps, key -> owners.of(key).index(), mutant);
    }

    @Override
    public boolean isSwitchedOff(String check, Options options) {
        return RaftChecks.isSwitchedOff(check, options);
    }
}
