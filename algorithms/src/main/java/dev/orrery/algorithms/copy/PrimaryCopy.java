package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.DurationRange;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The system {@code primary-copy}: a primary with copies that may lag. */
public final class PrimaryCopy implements SystemProvider {
    private static final Option<String> CONFIRM = Option.choice(
            "confirm",
            "alone",
            List.of("alone", "one", "majority", "all", "in-sync"),
            "Servers that must have a write before it is acknowledged: the primary alone, the primary and one"
                    + " replica, a majority, or all. MongoDB calls this the write concern, and MySQL and PostgreSQL"
                    + " call it synchronous replication. in-sync requires a majority and all other replicas that"
                    + " keep up, as in Kafka. A replica that is unresponsive for failover-after is excluded until it"
                    + " has caught up.");
    private static final Option<String> PROMOTE = Option.choice(
            "promote",
            "latest",
            List.of("latest", "any"),
            "Replica to promote: latest requires it to have every write that its voters have, and any does not.");
    private static final Option<Boolean> FENCING = Option.flag(
            "fencing",
            false,
            "Whether a primary stops when it loses contact with a majority. Otherwise a partition leaves two"
                    + " primaries, and one of them acknowledges writes that are later lost.");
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
            "Time without a primary before a replica is promoted, if a majority agrees that the primary is gone.");
    private static final Option<Long> HEARTBEAT =
            Option.duration("heartbeat", "500ms", "Time between the primary's heartbeats.");
    private static final Option<Long> CLIENT_RETRY = Option.duration(
            "client-retry", "500ms", "Time that a client waits for a response before it retries on another server.");

    @Override
    public String name() {
        return "primary-copy";
    }

    @Override
    public String description() {
        return "A key-value store with primary-replica replication, like MySQL, PostgreSQL, Redis and MongoDB."
                + " Replicas may lag. If the primary fails, a replica is promoted, and any writes that it lacks are"
                + " lost. With confirm: majority, fencing: true, promote: latest and durable: true, no write is"
                + " lost. Elections use Raft, not a product's own failover protocol.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(CONFIRM, PROMOTE, FENCING, HAND_OVER, READS, DURABLE, FAILOVER_AFTER, HEARTBEAT, CLIENT_RETRY);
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
                        "primary-stopped", "term", "A primary stops because it has lost contact with a" + " majority."),
                new EventType(
                        "writes-discarded",
                        "count",
                        "A server discards writes that the current primary never" + " received."),
                new EventType("log-damaged", "", "A server halts permanently because synced records are missing."));
    }

    @Override
    public List<Check> checks() {
        return List.of(new Check.OnNodes(
                "no-confirmed-write-lost",
                "No server discards a write that was acknowledged to a client. A violation means that a replica"
                        + " without the write was promoted.",
                NoConfirmedWriteLost::new));
    }

    @Override
    public @Nullable String objection(int servers, Options options) {
        return options.get(HEARTBEAT) * 4 > options.get(FAILOVER_AFTER).min()
                ? "failover-after must be at least four times the heartbeat, or replicas will abandon a healthy"
                        + " primary"
                : null;
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        int copies = switch (options.get(CONFIRM)) {
            case "one" -> Math.min(1, servers.size() - 1);
            case "majority", "in-sync" -> servers.size() / 2;
            case "all" -> servers.size() - 1;
            default -> 0;
        };
        return new CopyCluster(
                servers,
                new CopyOptions(
                        copies,
                        options.get(CONFIRM).equals("in-sync"),
                        options.get(DURABLE),
                        options.get(PROMOTE).equals("latest"),
                        options.get(FENCING),
                        options.get(HAND_OVER).equals("stop"),
                        options.get(READS).equals("any"),
                        options.get(HEARTBEAT),
                        options.get(FAILOVER_AFTER)),
                options.get(CLIENT_RETRY),
                new ConfirmedWrites(),
                new Primaries(servers));
    }
}
