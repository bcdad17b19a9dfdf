package dev.orrery.algorithms.dynamo.check;

import dev.orrery.algorithms.dynamo.DynamoServer;
import dev.orrery.algorithms.dynamo.client.ClientOperation;
import dev.orrery.algorithms.dynamo.client.ClientOperation.Outcome;
import dev.orrery.algorithms.dynamo.client.DynamoClient;
import dev.orrery.algorithms.dynamo.version.Dot;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.algorithms.dynamo.version.Siblings.Version;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.ClientProcess;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An acknowledged write is stored on W servers, even after crashes. */
final class CopiesLast implements Invariant {
    static final String NAME = "replicas-durable";

    /** The last incarnation of each server that recovered its disk; the next one should have the same data. */
    private final Map<NodeId, DynamoServer> servers = new TreeMap<>();

    private final Map<NodeId, Long> epochs = new TreeMap<>();
    private final Map<NodeId, Long> lastCounted = new TreeMap<>();

    /** By client, the number of its latest operation. */
    private final Map<NodeId, Long> latest = new TreeMap<>();
    /** By key: the writes that were acknowledged under the current view and may not have been replaced. */
    private final Map<String, List<Dot>> acknowledged = new TreeMap<>();

    private long writes;
    private long recounts;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(Process process) {
        return process instanceof DynamoServer
                || (process instanceof ClientProcess client && client.client() instanceof DynamoClient);
    }

    @Override
    public void booted(NodeId node, Process process) {
        lastCounted.remove(node);
        latest.remove(node);
    }

    @Override
    public @Nullable String touched(NodeId node, Process process) {
        if (process instanceof DynamoServer server) {
            return server.isRunning() ? touched(node, server) : null;
        }
        if (process instanceof ClientProcess clientProcess && clientProcess.client() instanceof DynamoClient client) {
            return touched(node, client.latest());
        }
        return null;
    }

    private @Nullable String touched(NodeId node, DynamoServer server) {
        long epoch = server.storage().ownership().epoch();
        Long before = epochs.put(node, epoch);
        if (before == null || before != epoch) {
            // Copies now move to other servers, and former owners drop theirs.
            acknowledged.clear();
            // An open write may count on a disk that is lost.
            lastCounted.putAll(latest);
        }
        DynamoServer earlier = servers.put(node, server);
        return earlier == null || earlier == server ? null : checkRestarted(node, earlier);
    }

    private @Nullable String checkRestarted(NodeId node, DynamoServer earlier) {
        for (Map.Entry<String, List<Dot>> each : acknowledged.entrySet()) {
            for (Dot dot : each.getValue()) {
                // The others may have dropped the tombstone of a deletion whose client did not live to see the answer.
                if (holds(earlier, each.getKey(), dot)
                        && !known(earlier, each.getKey()).versions().isEmpty()) {
                    recounts++;
                    String message = count(each.getKey(), dot);
                    if (message != null) {
                        return "after " + node + " restarted, " + message;
                    }
                }
            }
        }
        return null;
    }

    private @Nullable String touched(NodeId client, ClientOperation request) {
        latest.put(client, request.number());
        if (request.outcome() == Outcome.OPEN || request.number() <= lastCounted.getOrDefault(client, 0L)) {
            return null;
        }
        lastCounted.put(client, request.number());
        if (request.f().equals("delete")) {
            acknowledged.remove(request.key());
        }
        Dot dot = request.outcome() == Outcome.OK && request.f().equals("write") ? dot(request) : null;
        if (dot == null) {
            return null;
        }
        writes++;
        List<Dot> all = acknowledged.computeIfAbsent(request.key(), key -> new ArrayList<>());
        all.removeIf(old -> servers.values().stream().noneMatch(server -> isAlive(server, request.key(), old)));
        all.add(dot);
        return count(request.key(), dot);
    }

    /** Returns the identifier of a write, from any server that still has its value; null if it was replaced already. */
    private @Nullable Dot dot(ClientOperation write) {
        for (DynamoServer server : servers.values()) {
            for (Version version : known(server, write.key()).versions()) {
                if (Objects.equals(version.value(), write.value())) {
                    return version.dot();
                }
            }
        }
        return null;
    }

    private @Nullable String count(String key, Dot dot) {
        Map<NodeId, DynamoServer> holders = new LinkedHashMap<>(servers);
        holders.values().removeIf(server -> !holds(server, key, dot));
        int needed = servers.values().iterator().next().options().writeQuorum();
        return holders.size() >= needed
                ? null
                : "an acknowledged write of key " + key + " is only on " + holders.keySet() + ", but should be on "
                        + Counted.of(needed, "server");
    }

    private static boolean holds(DynamoServer server, String key, Dot dot) {
        return known(server, key).seen().includes(dot);
    }

    private static boolean isAlive(DynamoServer server, String key, Dot dot) {
        return known(server, key).versions().stream()
                .anyMatch(version -> version.dot().equals(dot));
    }

    private static Siblings known(DynamoServer server, String key) {
        return server.storage().everything(key);
    }

    @Override
    public String evidence() {
        return Counted.of(writes, "acknowledged write") + "; replicas recounted after restarts "
                + Counted.times(recounts);
    }

    @Override
    public @Nullable String notExercised() {
        return writes == 0 ? "no write was acknowledged" : null;
    }
}
