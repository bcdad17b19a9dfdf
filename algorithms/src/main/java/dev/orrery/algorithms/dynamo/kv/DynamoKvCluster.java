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
import dev.orrery.sim.check.Fact;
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
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.NodeConditions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The servers and clients of one run, and their administrator. */
final class DynamoKvCluster implements Cluster, ClusterHooks {
    private final Map<NodeId, Integer> weights;
    private final DynamoOptions options;
    private final long clientRetryNanos;
    private final long clientRestNanos;
    private final boolean readsFirst;
    private final DynamoRules rules;
    private final Administrator administrator;
    private final LoadRecorder recorder = new LoadRecorder();
    private final RequestShares requests = new RequestShares();
    private final NodeConditions conditions = new NodeConditions(this::keysWithoutQuorum);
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

    @Override
    public List<Fact> facts() {
        return conditions.facts();
    }

    /** Describes the share of the keys whose replicas cannot form a quorum. A sloppy quorum can use any server. */
    private List<String> keysWithoutQuorum(NodeConditions now) {
        PartitionTable table = recorder.tableAt(Long.MAX_VALUE);
        List<NodeId> members = recorder.membersAt(Long.MAX_VALUE);
        int quorum = Math.max(options.readQuorum(), options.writeQuorum());
        if (table == null
                || options.sloppy()
                || now.hasQuorum(members, members.size() - table.owners(0).size() + quorum)) {
            return List.of();
        }
        long lacking = IntStream.range(0, table.partitions())
                .filter(partition -> !now.hasQuorum(table.owners(partition), quorum))
                .count();
        String needed = options.readQuorum() == options.writeQuorum()
                ? "a quorum"
                : quorum == options.readQuorum() ? "a read" : "a write";
        return lacking == 0
                ? List.of()
                : List.of(
                        Math.max(1, Math.round(100.0 * lacking / table.partitions())) + "% of the key space lacked the "
                                + Counted.of(quorum, "replica") + " that " + needed + " needs");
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
                : List.of(new Disagreement(null, stuck).ofKind("stuck-after-wipes"));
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
