package dev.orrery.algorithms.dynamo.check;

import dev.orrery.algorithms.dynamo.DynamoOptions;
import dev.orrery.algorithms.dynamo.DynamoServer;
import dev.orrery.algorithms.dynamo.client.ClientOperation;
import dev.orrery.algorithms.dynamo.client.ClientOperation.Outcome;
import dev.orrery.algorithms.dynamo.client.DynamoClient;
import dev.orrery.algorithms.dynamo.version.Dot;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.algorithms.dynamo.version.Siblings.Version;
import dev.orrery.sim.check.BundledInvariant;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.ClientProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** An acknowledged write is stored on W servers, even after crashes. After a membership change, at least one server must keep it. */
final class ReplicasDurable extends BundledInvariant {
    static final String NAME = "replicas-durable";

    /** The last incarnation of each server that recovered its disk; the next one should have the same data. */
    private final Map<NodeId, DynamoServer> servers = new TreeMap<>();

    /** The servers that have crashed and not recovered, so it is unknown what their disks contain. */
    private final Set<NodeId> down = new TreeSet<>();

    private final Map<NodeId, Long> epochs = new TreeMap<>();
    private final Map<NodeId, Long> lastCounted = new TreeMap<>();

    /** By client, the number of its latest operation. */
    private final Map<NodeId, Long> latest = new TreeMap<>();
    /** By client, the number of its latest operation when the membership last changed. */
    private final Map<NodeId, Long> latestAtChange = new TreeMap<>();
    /** By key: the acknowledged writes that may not have been replaced. */
    private final Map<String, List<Write>> acknowledged = new TreeMap<>();

    private long writes;
    private long recounts;
    private long weakerRecounts;

    private static final class Write {
        final String key;
        final Dot dot;
        /** The oldest view among the servers that had the write when it was acknowledged. */
        long epoch = Long.MAX_VALUE;
        /** The number of servers that must have the write. */
        int needed = 1;

        Write(String key, Dot dot) {
            this.key = key;
            this.dot = dot;
        }
    }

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
        latestAtChange.remove(node);
    }

    @Override
    public void crashed(NodeId node) {
        down.add(node);
    }

    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        if (process instanceof DynamoServer server) {
            // Only a restart or a new view can change the count of copies.
            boolean isSame = servers.get(node) == server
                    && epochs.getOrDefault(node, 0L)
                            == server.storage().ownership().epoch();
            return server.isRunning() && !isSame ? afterEvent(node, server) : null;
        }
        if (process instanceof ClientProcess clientProcess && clientProcess.client() instanceof DynamoClient client) {
            return afterEvent(node, client.latest());
        }
        return null;
    }

    private @Nullable String afterEvent(NodeId node, DynamoServer server) {
        long epoch = server.storage().ownership().epoch();
        Long before = epochs.put(node, epoch);
        DynamoServer earlier = servers.put(node, server);
        down.remove(node);
        boolean wiped =
                earlier != null && earlier.storage().disk() != server.storage().disk();
        // An older epoch is no membership change: the server has lost its latest view in a crash.
        if (wiped || before == null || before < epoch) {
            // Replicas now move to other servers, and former owners drop theirs.
            for (Write write : tracked()) {
                if (wiped || write.epoch < epoch) {
                    write.needed = 1;
                }
            }
            // An open write may count on a disk that is lost.
            latestAtChange.putAll(latest);
        }
        // NoLostWrites reports the writes that a wipe destroys.
        return earlier == null || earlier == server || wiped ? null : checkRestarted(node, earlier);
    }

    private @Nullable String checkRestarted(NodeId node, DynamoServer earlier) {
        for (Write write : tracked()) {
            // The others may have dropped the tombstone of a deletion whose client did not live to see the answer.
            if (holds(earlier, write) && !known(earlier, write.key).versions().isEmpty()) {
                recounts++;
                weakerRecounts += write.needed < options().writeQuorum() ? 1 : 0;

                String message = count(write, holders(write));
                if (message != null) {
                    return violated("lost-in-restart", "after " + node + " restarted, " + message);
                }
            }
        }
        return null;
    }

    private @Nullable String afterEvent(NodeId client, ClientOperation request) {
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
        Write write = new Write(request.key(), dot);
        if (request.number() > latestAtChange.getOrDefault(client, 0L)) {
            writes++;
            write.needed = options().writeQuorum();
        }
        List<NodeId> holders = holders(write);
        for (NodeId holder : holders) {
            write.epoch = Math.min(write.epoch, epochs.getOrDefault(holder, 0L));
        }
        List<Write> all = acknowledged.computeIfAbsent(write.key, key -> new ArrayList<>());
        all.removeIf(old -> servers.values().stream().noneMatch(server -> isAlive(server, old.key, old.dot)));
        all.add(write);
        return count(write, holders);
    }

    /** Returns the writes that may never have been synced, and that only crashed servers had. */
    private List<Write> unverified() {
        return tracked().stream()
                .filter(write -> !options().durable() && !holders(write).isEmpty() && down.containsAll(holders(write)))
                .toList();
    }

    private List<Write> tracked() {
        return acknowledged.values().stream().flatMap(List::stream).toList();
    }

    private DynamoOptions options() {
        return servers.values().iterator().next().options();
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

    private @Nullable String count(Write write, List<NodeId> holders) {
        return holders.size() >= write.needed
                ? null
                : violated(
                        "too-few-replicas",
                        describe(write) + ", but should be on " + Counted.of(write.needed, "server"));
    }

    private String describe(Write write) {
        return "an acknowledged write of key " + write.key + " is only on " + holders(write);
    }

    private List<NodeId> holders(Write write) {
        return servers.entrySet().stream()
                .filter(server -> holds(server.getValue(), write))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean holds(DynamoServer server, Write write) {
        return known(server, write.key).seen().includes(write.dot);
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
                + Counted.times(recounts)
                + (weakerRecounts == 0
                        ? ""
                        : " (" + Counted.grouped(weakerRecounts)
                                + " required only 1 replica after a membership change)");
    }

    @Override
    public @Nullable String notExercised() {
        if (!unverified().isEmpty()) {
            return "some writes were only on servers that did not restart";
        }
        return writes == 0 ? "no write was acknowledged" : null;
    }
}
