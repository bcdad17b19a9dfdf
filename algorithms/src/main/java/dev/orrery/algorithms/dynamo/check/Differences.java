package dev.orrery.algorithms.dynamo.check;

import dev.orrery.algorithms.dynamo.DynamoServer;
import dev.orrery.algorithms.dynamo.ring.PartitionOwnership;
import dev.orrery.algorithms.dynamo.ring.PartitionTable;
import dev.orrery.algorithms.dynamo.store.Keyspace;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A search for replicas that have not converged: servers with an outdated view or missing keys, and owners with different
 * values.
 */
public final class Differences {
    private final Map<NodeId, DynamoServer> servers;
    private final Set<NodeId> up;
    private final List<Disagreement> found = new ArrayList<>();

    private Differences(Map<NodeId, DynamoServer> servers, Set<NodeId> up) {
        this.servers = servers;
        this.up = up;
    }

    /** Returns all differences between some servers, given all servers that are up and the administrator's latest epoch. */
    public static List<Disagreement> between(Map<NodeId, DynamoServer> servers, Set<NodeId> up, long epoch) {
        Differences differences = new Differences(servers, up);
        differences.search(epoch);
        return differences.found;
    }

    /** Describes a server that cannot fetch a partition, because too many former owners have lost their disks; null if there is none. */
    public static @Nullable String stuckAfterWipes(Map<NodeId, DynamoServer> up) {
        for (Map.Entry<NodeId, DynamoServer> each : up.entrySet()) {
            DynamoServer server = each.getValue();
            PartitionOwnership ownership = ownership(server);
            for (int partition : server.options().bootstrap() ? ownership.missing() : List.<Integer>of()) {
                PartitionTable before = ownership.table(ownership.since(partition) - 1);
                List<NodeId> sources =
                        ownership.sources(partition, before.view().epoch());
                List<NodeId> wiped = sources.stream()
                        .filter(node -> {
                            DynamoServer source = up.get(node);
                            return source != null
                                    && source.isRunning()
                                    && source.storage().disk() != before.view().diskOf(node)
                                    && !ownership(source).serves(partition);
                        })
                        .toList();
                int needed =
                        server.options().sourcesNeeded(before.owners(partition).size(), sources.size());
                if (sources.size() - wiped.size() < needed) {
                    return each.getKey() + " cannot fetch its keys: it needs " + needed + " of " + sources.size()
                            + " former owners, but a wipe erased " + OperationText.list(wiped);
                }
            }
        }
        return null;
    }

    private void search(long latest) {
        for (Map.Entry<NodeId, DynamoServer> each : servers.entrySet()) {
            PartitionOwnership ownership = ownership(each.getValue());
            if (ownership.epoch() < latest) {
                add(
                        "stale-view",
                        each.getKey() + " has the view of epoch " + ownership.epoch() + ", but the latest is epoch "
                                + latest);
            } else if (!ownership.missing().isEmpty()) {
                add(
                        "unfetched-keys",
                        each.getKey() + " has not yet fetched the keys of "
                                + Counted.of(ownership.missing().size(), "partition")
                                + missingSources(each.getValue()));
            }
        }
        if (found.isEmpty() && !servers.isEmpty()) {
            compareOwners();
        }
    }

    /** Returns the reason why a server cannot fetch a partition; empty if enough former owners are up. */
    private String missingSources(DynamoServer server) {
        PartitionOwnership ownership = ownership(server);
        for (int partition : ownership.missing()) {
            long epoch = ownership.since(partition) - 1;
            List<NodeId> sources = ownership.sources(partition, epoch);
            List<NodeId> down =
                    sources.stream().filter(node -> !up.contains(node)).toList();
            int needed = server.options()
                    .sourcesNeeded(ownership.table(epoch).owners(partition).size(), sources.size());
            if (server.options().bootstrap() && sources.size() - down.size() < needed) {
                return " (with read-quorum " + server.options().readQuorum() + " and write-quorum "
                        + server.options().writeQuorum() + ", a new owner needs " + needed + " of " + sources.size()
                        + " former owners, but " + OperationText.list(down) + (down.size() == 1 ? " is" : " are")
                        + " down)";
            }
        }
        return "";
    }

    private void add(String kind, String what) {
        found.add(new Disagreement(null, what).ofKind(kind));
    }

    private static PartitionOwnership ownership(DynamoServer server) {
        return server.storage().ownership();
    }

    private void compareOwners() {
        PartitionOwnership any = ownership(servers.values().iterator().next());
        for (int partition = 0; partition < any.latest().partitions(); partition++) {
            List<NodeId> owners = any.latest().owners(partition).stream()
                    .distinct()
                    .filter(servers::containsKey)
                    .toList();
            // Not by their Merkle trees: a wrong one would hide a difference from the repair and from this check alike.
            for (int other = 1; other < owners.size(); other++) {
                compare(partition, owners.get(0), owners.get(other));
            }
        }
    }

    private void compare(int partition, NodeId one, NodeId other) {
        Set<String> keys = new TreeSet<>(keyspace(one).objects(partition).keySet());
        keys.addAll(keyspace(other).objects(partition).keySet());
        for (String key : keys) {
            List<Object> ones = keyspace(one).get(key).values();
            List<Object> others = keyspace(other).get(key).values();
            if (!ones.equals(others)) {
                found.add(new Disagreement(
                                key,
                                "for key " + key + ", " + one + " has " + ones + " and " + other + " has " + others)
                        .ofKind("different-values"));
            }
        }
    }

    private Keyspace keyspace(NodeId server) {
        return Objects.requireNonNull(servers.get(server)).storage().keyspace();
    }
}
