package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.lock.DeadlockPolicy;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code lock-db}.
 *
 * @param policy the rule against deadlocks
 * @param isolation the isolation level
 * @param locksTables whether a read of a range locks all keys of a server, and not only those in the range and the gaps between them
 * @param lockTimeoutNanos the time after which a transaction that waits for a lock is aborted
 * @param detectNanos the interval at which servers look for deadlocks between them
 * @param resendNanos the time after which an unanswered message is sent again
 * @param maxRecords the number of new records after which a log is compacted
 * @param votes whether all servers vote before a transaction is committed
 */
record DbOptions(
        DeadlockPolicy policy,
        String isolation,
        boolean locksTables,
        long lockTimeoutNanos,
        long detectNanos,
        long resendNanos,
        long maxRecords,
        boolean votes) {
    static final String SERIALIZABLE = "serializable";
    static final String REPEATABLE_READ = "repeatable-read";
    static final String READ_COMMITTED = "read-committed";
    static final String READ_UNCOMMITTED = "read-uncommitted";

    private static final Option<String> DEADLOCK = Option.choice(
                    "deadlock",
                    DeadlockPolicy.DETECT.text(),
                    Arrays.stream(DeadlockPolicy.values())
                            .map(DeadlockPolicy::text)
                            .toList(),
                    "Deadlock policy. detect and probes abort the youngest transaction in a cycle, which is found by"
                            + " one server or by probe messages that follow the waits. With wait-die and wound-wait,"
                            + " age decides which transaction waits. With no-wait, every conflict causes an abort."
                            + " timeout only limits the wait.")
            .varied("probes", "wait-die", "wound-wait");

    private static final Option<String> ISOLATION = Option.choice(
            "isolation",
            SERIALIZABLE,
            List.of(SERIALIZABLE, REPEATABLE_READ, READ_COMMITTED, READ_UNCOMMITTED),
            "Isolation level. With repeatable-read, a range read does not block inserts into the range. With"
                    + " read-committed, a read releases its locks immediately. With read-uncommitted, a read takes"
                    + " no locks.");

    private static final String GAPS = "gaps";

    static final Option<String> RANGE_LOCKS = Option.choice(
                    "range-locks",
                    GAPS,
                    List.of(GAPS, "table"),
                    "Locks that a range read takes to prevent phantoms: the keys and the gaps between them, or all"
                            + " keys of each server.")
            .varied("table");

    private static final Option<Long> LOCK_TIMEOUT = Option.duration(
                    "lock-timeout", "1s", "Time after which a transaction that waits for a lock is aborted.")
            .varied("60ms", "200ms")
            .varied(AnyDuration.SAFE);

    private static final Option<Long> DETECT_EVERY = Option.duration(
                    "detect-every",
                    "10ms",
                    "Interval at which servers look for distributed deadlocks. With deadlock: detect, each server sends its"
                            + " wait-for graph to the first server. With deadlock: probes, each waiting transaction sends"
                            + " probes.")
            .ignoredWith("deadlock", "wait-die", "wound-wait", "no-wait", "timeout")
            .varied(AnyDuration.SAFE);

    static final Option<Long> RESEND = Option.duration(
                    "resend",
                    "100ms",
                    "Time after which a server resends a message that got no response. Should exceed a round trip.")
            .varied(AnyDuration.SAFE);

    private static final Option<Long> CHECKPOINT_EVERY = Option.count(
                    "checkpoint-every",
                    10_000,
                    10,
                    1_000_000_000,
                    "Number of log records after which a server or group replaces its log with a checkpoint of all"
                            + " values and in-doubt transactions.")
            .varied("40");

    static final Option<String> MUTANT = DbMutants.ALL.option();

    static final List<Option<?>> ALL =
            List.of(DEADLOCK, ISOLATION, RANGE_LOCKS, LOCK_TIMEOUT, DETECT_EVERY, RESEND, CHECKPOINT_EVERY, MUTANT);

    static DbOptions of(Options options) {
        return new DbOptions(
                DeadlockPolicy.named(options.get(DEADLOCK)),
                options.get(ISOLATION),
                !options.get(RANGE_LOCKS).equals(GAPS),
                options.get(LOCK_TIMEOUT),
                options.get(DETECT_EVERY),
                options.get(RESEND),
                options.get(CHECKPOINT_EVERY),
                true);
    }

    /** Returns the same options with another rule against deadlocks. */
    DbOptions with(DeadlockPolicy other) {
        return new DbOptions(
                other, isolation, locksTables, lockTimeoutNanos, detectNanos, resendNanos, maxRecords, votes);
    }

    /** Returns the same options without votes. */
    DbOptions withoutVotes() {
        return new DbOptions(
                policy, isolation, locksTables, lockTimeoutNanos, detectNanos, resendNanos, maxRecords, false);
    }

    /** Returns why these options do not go together; null if they do. */
    @Nullable
    String objection() {
        return locksTables && !preventsPhantoms() ? "'range-locks: table' needs 'isolation: serializable'" : null;
    }

    /** Returns the level that histories are checked for. Locks also keep the order of real time. */
    String promisedIsolation() {
        return isolation.equals(SERIALIZABLE) ? "strict-serializable" : isolation;
    }

    boolean preventsPhantoms() {
        return isolation.equals(SERIALIZABLE);
    }

    boolean isReadUncommitted() {
        return isolation.equals(READ_UNCOMMITTED);
    }

    boolean isReadCommitted() {
        return isolation.equals(READ_COMMITTED);
    }
}
