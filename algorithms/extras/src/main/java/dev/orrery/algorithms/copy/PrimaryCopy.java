package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.copy.CopyCluster.Deciders;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The system {@code primary-copy}: a primary with copies that may lag. */
public final class PrimaryCopy implements SystemProvider, SystemHooks {
    private static final Option<String> FAILOVER = Option.choice(
            "failover",
            Deciders.VOTE,
            List.of(Deciders.VOTE, Deciders.MONITORS, Deciders.LEASE),
            "Who decides a failover: a vote of the servers (MongoDB), a quorum of monitors (Redis Sentinel), or a"
                    + " lease in a separate node named " + LockService.NAME + " (Patroni, Kafka).");
    private static final Option<String> CONFIRM = Option.choice(
            "confirm",
            "alone",
            List.of("alone", "one", "majority", "all", "in-sync", "standby"),
            "Servers that must have a write before it is acknowledged: the primary alone, the primary and any one"
                    + " replica, a majority, or all. in-sync waits for all replicas that keep up, as in Kafka, and"
                    + " also for a majority unless failover is lease. standby waits for one replica, initially the second server, as with"
                    + " Patroni's synchronous_mode, and replaces it when it no longer keeps up.");
    private static final Option<Long> MIN_REPLICAS = Option.count(
            "min-replicas",
            0,
            0,
            99,
            "Number of replicas that must keep up, or the primary rejects writes. With confirm: in-sync, it is lowered to the number of replicas, as in Kafka.");
    private static final Option<Long> MAX_LAG = optional(
            "max-lag", "Time without a response after which a replica no longer keeps up. 0s means failover-after.");
    private static final Option<String> PROMOTE = Option.choice(
            "promote",
            "latest",
            List.of("latest", "any"),
            "Replica to promote: the most up-to-date replica that takes part in the failover, or any replica.");
    private static final Option<Long> PROMOTION_LAG = Option.count(
                    "promotion-lag",
                    0,
                    0,
                    Long.MAX_VALUE,
                    "Maximum number of bytes of the primary's log that a replica may lack to be promoted by monitors or a"
                            + " lease. A write takes about 50 bytes. 0 means no limit.")
            .ignoredWith("failover", Deciders.VOTE);
    private static final Option<Boolean> FENCING = Option.flag(
            "fencing",
            false,
            "Whether a primary steps down when it loses contact with a majority, or cannot renew its lease. Otherwise"
                    + " a partition leaves two primaries, and one of them acknowledges writes that are later lost.");
    private static final Option<Long> RENEW_TIMEOUT = optional(
            "renew-timeout",
            "Time for which a primary with fencing tries to reach a majority or renew its lease before it steps down."
                    + " 0s means half of failover-after, or a third for a lease.");
    private static final Option<Long> RENEW_EVERY = optional(
                    "renew-every",
                    "Time between renewals of the lease. 0s means a third of failover-after. As in Patroni, this time and"
                            + " then renew-timeout are reduced if renew-every + 2 × renew-timeout exceeds failover-after.")
            .ignoredWith("failover", Deciders.VOTE, Deciders.MONITORS);
    private static final Option<Boolean> RESUME = Option.flag(
                    "resume",
                    true,
                    "Whether a primary that restarts while its lease is valid keeps its role, with the data that its disk"
                            + " holds. With monitors it always does, and with a vote it never does.")
            .ignoredWith("failover", Deciders.VOTE, Deciders.MONITORS);
    private static final Option<Long> MONITORS = Option.count(
                    "monitors",
                    3,
                    1,
                    99,
                    "Number of monitors. They run on the machines of the first servers and fail with them. If there are"
                            + " fewer servers, the rest are nodes named monitor-1, monitor-2 and so on.")
            .ignoredWith("failover", Deciders.VOTE, Deciders.LEASE);
    private static final Option<Long> QUORUM = Option.count(
                    "quorum",
                    0,
                    0,
                    99,
                    "Number of monitors that must agree that the primary is down. 0 means a majority. A failover also needs"
                            + " the votes of a majority.")
            .ignoredWith("failover", Deciders.VOTE, Deciders.LEASE);
    private static final Option<DurationRange> SWITCH_AFTER = Option.delay(
                    "switch-after",
                    "0s",
                    "Time for which a replica keeps waiting for an unresponsive primary after a failover, before it"
                            + " replicates from the new primary.")
            .varied(AnyDuration.SAFE);
    private static final Option<String> STORAGE = Option.choice(
            "storage",
            "log",
            List.of("log", "snapshot", "none"),
            "What a server writes to disk: a log of every write, a snapshot at each save and clean stop, or nothing.");
    private static final Option<Long> SAVE_EVERY = optional(
            "save-every",
            "Time between background syncs of the log, or between snapshots. After a failed save, the primary rejects"
                    + " writes until a save succeeds. 0s means never.");
    private static final Option<String> HAND_OVER = Option.choice(
            "hand-over",
            "never",
            List.of("never", "stop"),
            "When an exiting primary hands over to a replica immediately: never, or on a clean stop, as in Kafka.");
    private static final Option<String> READS = Option.choice(
            "reads",
            "primary",
            List.of("primary", "any"),
            "Servers that serve reads: the primary, or any server from its local state, which may be stale. Clients"
                    + " choose a server with driver.load-balancing, such as nearest.");
    private static final Option<Boolean> DURABLE = Option.flag(
            "durable", true, "Whether a server syncs a write to disk before the write counts as stored" + " there.");
    private static final Option<DurationRange> FAILOVER_AFTER = Option.range(
                    "failover-after",
                    "5s..6s",
                    "Time without a response from the primary after which a failover starts, or the duration of its lease.")
            .varied(AnyDuration.SAFE);
    private static final Option<Long> HEARTBEAT = Option.duration(
                    "heartbeat", "500ms", "Time between the primary's heartbeats.")
            .varied(AnyDuration.SAFE);
    private static final Option<Long> CLIENT_RETRY = Option.duration(
                    "client-retry",
                    "500ms",
                    "Time that a client waits for a response before it retries on another server.")
            .varied(AnyDuration.SAFE);

    /** Creates an option for a duration that may be 0. */
    private static Option<Long> optional(String name, String description) {
        return Option.parsed(name, "0s", description, Durations::parse);
    }

    @Override
    public String name() {
        return "primary-copy";
    }

    @Override
    public String description() {
        return "A key-value store with primary-replica replication, like MySQL, PostgreSQL, Redis and MongoDB."
                + " Replicas may lag. If the primary fails, a replica is promoted, and any writes that it lacks are"
                + " lost. With failover: vote, confirm: majority, fencing: true, promote: latest and durable: true, no write is"
                + " lost. The servers, separate monitors or a lease decide a failover.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(
                FAILOVER,
                FAILOVER_AFTER,
                MONITORS,
                QUORUM,
                RENEW_EVERY,
                RENEW_TIMEOUT,
                RESUME,
                FENCING,
                PROMOTE,
                PROMOTION_LAG,
                SWITCH_AFTER,
                HAND_OVER,
                CONFIRM,
                MIN_REPLICAS,
                MAX_LAG,
                DURABLE,
                STORAGE,
                SAVE_EVERY,
                READS,
                HEARTBEAT,
                CLIENT_RETRY);
    }

    @Override
    public List<String> operations() {
        return KeyValueStore.OPERATIONS;
    }

    @Override
    public List<String> roles() {
        return List.of("recovering", "copy", "primary", "halted");
    }

    @Override
    public Set<DriverFeature> driverFeatures() {
        return EnumSet.of(DriverFeature.RETRIES, DriverFeature.POOL, DriverFeature.LEADER);
    }

    @Override
    public List<EventType> events() {
        return List.of(
                new EventType("leader-elected", "term", "A replica is promoted and starts this term."),
                new EventType("leader-changed", "term", "The promoted replica previously followed another primary."),
                new EventType(
                        "primary-stopped",
                        "term",
                        "A primary steps down because it cannot reach a majority or renew its lease."),
                new EventType(
                        "writes-discarded",
                        "count",
                        "A server discards writes that the current primary never" + " received."),
                new EventType("log-damaged", "", "A server halts permanently because synced records are missing."));
    }

    @Override
    public boolean reports(String metric, Options options) {
        return List.of("writes-lost", "several-leaders").contains(metric);
    }

    @Override
    public List<Check> checks() {
        return List.of(new Check.OnNodes(
                "no-confirmed-write-lost",
                "The primary has every write that was acknowledged to a client. A violation means that a replica"
                        + " without the write was promoted, or that the primary lost the write in a restart.",
                NoConfirmedWriteLost::new));
    }

    /** Excludes fast clocks and early timers, because fencing is a lease: the primary must stop before the others replace it. */
    @Override
    public boolean tolerates(String fault, Options options) {
        return SystemHooks.super.tolerates(fault, options)
                && !List.of("clock-drift", "timeout").contains(fault);
    }

    @Override
    public boolean reliesOnTiming(Options options) {
        return !options.get(FENCING) || !options.get(FAILOVER).equals(Deciders.VOTE);
    }

    @Override
    public @Nullable String validate(int servers, Options options) {
        if (options.get(DURABLE) && options.get(STORAGE).equals("none")) {
            return "storage: none needs durable: false, since there is nothing to sync";
        }
        return options.get(HEARTBEAT) * 4 > options.get(FAILOVER_AFTER).min()
                ? "failover-after must be at least four times the heartbeat, or replicas will abandon a healthy"
                        + " primary"
                : null;
    }

    @Override
    public @Nullable String doubt(Options options) {
        return options.get(FAILOVER).equals(Deciders.MONITORS) && options.get(QUORUM) > options.get(MONITORS)
                ? "quorum exceeds the number of monitors, so there is never a failover"
                : null;
    }

    @Override
    public List<String> fallibleServices(int servers, Options options) {
        return switch (options.get(FAILOVER)) {
            case Deciders.LEASE -> List.of(LockService.NAME);
            case Deciders.MONITORS ->
                IntStream.rangeClosed(1, options.get(MONITORS).intValue() - servers)
                        .mapToObj(number -> "monitor-" + number)
                        .toList();
            default -> List.of();
        };
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        List<NodeId> nodes = new ArrayList<>(servers);
        fallibleServices(servers.size(), options).forEach(name -> nodes.add(new NodeId(nodes.size(), name)));
        String kind = options.get(FAILOVER);
        int monitors = options.get(MONITORS).intValue();
        CopyOptions resolved = resolve(servers.size(), options);
        Deciders deciders = switch (kind) {
            case Deciders.LEASE -> new Deciders(kind, nodes.subList(servers.size(), nodes.size()), 1);
            case Deciders.MONITORS ->
                new Deciders(kind, nodes.subList(0, monitors), Math.max(resolved.quorum(), monitors / 2 + 1));
            default -> new Deciders(kind, servers, servers.size() / 2 + 1);
        };
        return new CopyCluster(servers, deciders, resolved, options.get(CLIENT_RETRY));
    }

    private static CopyOptions resolve(int servers, Options options) {
        boolean hasLease = options.get(FAILOVER).equals(Deciders.LEASE);
        String confirm = options.get(CONFIRM);
        int copies = switch (confirm) {
            case "one" -> Math.min(1, servers - 1);
            case "majority" -> servers / 2;
            // Without a service that records the in-sync set, only a majority makes a failover safe.
            case "in-sync" -> hasLease ? 0 : servers / 2;
            case "all" -> servers - 1;
            default -> 0;
        };
        long failoverAfter = options.get(FAILOVER_AFTER).min();
        long timeout = orElse(options.get(RENEW_TIMEOUT), failoverAfter / (hasLease ? 3 : 2));
        long every = Math.min(
                orElse(options.get(RENEW_EVERY), failoverAfter / 3),
                Math.max(failoverAfter - 2 * timeout, failoverAfter / 20));
        return new CopyOptions(
                copies,
                confirm.equals("in-sync") ? Integer.MAX_VALUE : confirm.equals("standby") ? 1 : 0,
                (int) Math.min(options.get(MIN_REPLICAS), confirm.equals("in-sync") ? servers - 1 : Long.MAX_VALUE),
                orElse(options.get(MAX_LAG), failoverAfter),
                options.get(DURABLE),
                CopyOptions.Storage.valueOf(options.get(STORAGE).toUpperCase(Locale.ROOT)),
                options.get(STORAGE).equals("none") ? 0 : options.get(SAVE_EVERY),
                options.get(PROMOTE).equals("latest"),
                options.get(PROMOTION_LAG),
                options.get(FENCING),
                every,
                Math.min(timeout, hasLease ? (failoverAfter - every) / 2 : failoverAfter),
                (int) orElse(options.get(QUORUM), options.get(MONITORS) / 2 + 1),
                options.get(RESUME),
                options.get(HAND_OVER).equals("stop"),
                options.get(READS).equals("any"),
                options.get(HEARTBEAT),
                options.get(FAILOVER_AFTER),
                options.get(SWITCH_AFTER));
    }

    private static long orElse(long value, long ifZero) {
        return value == 0 ? ifZero : value;
    }
}
