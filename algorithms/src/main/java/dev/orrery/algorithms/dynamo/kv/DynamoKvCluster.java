package dev.orrery.algorithms.dynamo.kv;

import dev.orrery.algorithms.dynamo.DynamoOptions;
import dev.orrery.algorithms.dynamo.DynamoOptions.Conflicts;
import dev.orrery.algorithms.dynamo.DynamoRules;
import dev.orrery.algorithms.dynamo.DynamoServer;
import dev.orrery.algorithms.dynamo.check.Differences;
import dev.orrery.algorithms.dynamo.client.DynamoClient;
import dev.orrery.algorithms.dynamo.load.LoadRecorder;
import dev.orrery.algorithms.dynamo.load.RequestShares;
import dev.orrery.algorithms.dynamo.ring.Administrator;
import dev.orrery.algorithms.dynamo.ring.PartitionTable;
import dev.orrery.algorithms.dynamo.ring.Partitions;
import dev.orrery.algorithms.dynamo.ring.View;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.Ring;
import dev.orrery.sim.history.History;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.NodeConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The servers and clients of one run, and their administrator. */
final class DynamoKvCluster implements Cluster {
    private final Map<NodeId, Integer> weights;
    private final DynamoOptions options;
    private final long clientRetryNanos;
    private final long clientRestNanos;
    private final boolean readsFirst;
    private final DynamoRules rules;
    private final Administrator administrator;
    private final LoadRecorder recorder = new LoadRecorder();
    private final RequestShares requests = new RequestShares();
    private final NodeConditions conditions = new NodeConditions();
    /** The zone of each server that has ever booted. All servers know it, like the names of the others. */
    private final Map<NodeId, String> zones = new TreeMap<>();
    /** By epoch, the partition table. All servers compute the same one, so it is shared. */
    private final Map<Long, PartitionTable> tables = new TreeMap<>();

    /** The latest incarnation of each server, which may have crashed. */
    private final Map<NodeId, DynamoServer> latest = new TreeMap<>();

    DynamoKvCluster(
            List<NodeId> servers,
            Map<NodeId, Integer> weights,
            DynamoOptions options,
            long clientRetryNanos,
            long clientRestNanos,
            boolean readsFirst,
            DynamoRules rules) {
        this.weights = weights;
        this.options = options;
        this.clientRetryNanos = clientRetryNanos;
        this.clientRestNanos = clientRestNanos;
        this.readsFirst = readsFirst;
        this.rules = rules;
        this.administrator = new Administrator(servers, options.replicas());
    }

    @Override
    public Process server(Host host) {
        DynamoServer server = new DynamoServer(host, options, rules, this::table, administrator);
        zones.put(host.self(), options.acrossZones() ? host.zone() : "");
        latest.put(host.self(), server);
        recorder.booted(host.self(), server);
        requests.booted(host.self(), weights.getOrDefault(host.self(), 1), server::requests);
        return server;
    }

    private PartitionTable table(View view) {
        return tables.computeIfAbsent(
                view.epoch(),
                epoch -> new PartitionTable(
                        view,
                        new Partitions(options.partitions()),
                        options.replicas(),
                        node -> new Member(node.name(), weights.getOrDefault(node, 1), zones.getOrDefault(node, "")),
                        members -> rules.walk(members, options.vnodes())));
    }

    @Override
    public Client client(Host host) {
        return client(host, Driver.none(host));
    }

    @Override
    public Client client(Host host, Driver driver) {
        return new DynamoClient(
                host,
                driver,
                administrator::members,
                clientRetryNanos,
                clientRestNanos,
                readsFirst,
                options.conflicts() == Conflicts.CLIENT_CLOCK);
    }

    @Override
    public Observer observer() {
        return Observer.all(recorder, requests, conditions);
    }

    /** Names the servers that could not answer or reach each other, since each of them owns some keys. */
    @Override
    public StallReason stallReason() {
        return (from, to) -> {
            PartitionTable table = recorder.tableAt(from);
            List<NodeId> members = table == null ? administrator.members() : recorder.membersAt(from);
            String missing = conditions.withoutQuorum(members, members.size(), from, to);
            if (missing == null || table == null) {
                return missing;
            }
            List<NodeId> away = new ArrayList<>(conditions.mostlyStopped(members, from, to));
            List<NodeId> cutOff = members.stream()
                    .filter(member -> conditions.isCutOff(member, members, members.size() / 2 + 1, from, to))
                    .toList();
            String side = "";
            // Without a majority, no side of a partition stands for the ring.
            if (!cutOff.isEmpty() && 2 * (away.size() + cutOff.size()) < members.size()) {
                away.addAll(cutOff);
                side = " on the majority's side";
                missing += "; " + Counted.some(cutOff.stream().map(NodeId::name).toList())
                        + (cutOff.size() == 1 ? " was" : " were") + " partitioned from the majority";
            }
            return options.sloppy() ? missing : missing + withoutQuorum(table, away, side);
        };
    }

    /** Returns a further fact if some partitions lacked a quorum, and otherwise an empty string. */
    private String withoutQuorum(PartitionTable table, List<NodeId> away, String side) {
        int quorum = Math.max(options.readQuorum(), options.writeQuorum());
        long lacking = IntStream.range(0, table.partitions())
                .filter(partition -> table.owners(partition).stream()
                                .filter(owner -> !away.contains(owner))
                                .count()
                        < quorum)
                .count();
        String needed = options.readQuorum() == options.writeQuorum()
                ? "a quorum"
                : quorum == options.readQuorum() ? "a read" : "a write";
        return lacking == 0
                ? ""
                : "; without " + (away.size() == 1 ? "it" : "these " + away.size()) + ", "
                        + Math.max(1, Math.round(100.0 * lacking / table.partitions()))
                        + "% of the key space lacked the " + Counted.of(quorum, "replica") + " that " + needed
                        + " needs" + side;
    }

    @Override
    public List<Exhibit> exhibits() {
        return recorder.exhibits();
    }

    @Override
    public @Nullable Ring ring(History history) {
        return recorder.ring(history);
    }

    @Override
    public @Nullable LoadBalance balance() {
        return recorder.balance(requests);
    }

    /** Compares only members, since others get no updates. */
    @Override
    public List<Disagreement> disagreements(List<NodeId> healed) {
        Map<NodeId, DynamoServer> compared = recorder.up();
        compared.keySet().retainAll(healed);
        compared.keySet().retainAll(administrator.members());
        // No heal helps such a server, so it counts even if it was not healed.
        String stuck = Differences.stuckAfterWipes(recorder.up());
        return stuck == null
                ? Differences.between(compared, recorder.up().keySet(), administrator.epoch())
                : List.of(new Disagreement(null, stuck));
    }

    /** Returns true until the server has delivered its hints, and the other members have fetched its keys. */
    @Override
    public boolean dependsOn(NodeId server) {
        long leftIn = 1
                + administrator.views().stream()
                        .filter(view -> view.diskOf(server) > 0)
                        .mapToLong(View::epoch)
                        .max()
                        .orElse(0);
        DynamoServer leaving = recorder.up().get(server);
        return (leaving != null
                        && !(leaving.hasKeysOf(leftIn)
                                && leaving.storage().hints().isEmpty()))
                || administrator.members().stream().map(latest::get).anyMatch(member -> !member.hasKeysOf(leftIn));
    }
}
