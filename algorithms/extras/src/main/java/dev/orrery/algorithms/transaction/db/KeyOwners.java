package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Ring;
import dev.orrery.sim.node.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The division of keys and their replicas among servers by consistent hashing. A Raft group is named by its first server. */
final class KeyOwners {
    private static final int VNODES = 64;

    private final List<NodeId> all;
    private final Map<String, NodeId> byName = new TreeMap<>();
    private final Ring ring;
    private final int replicas;

    KeyOwners(List<NodeId> owners) {
        this(owners, 1);
    }

    /** @param replicas the number of servers that store each key */
    KeyOwners(List<NodeId> owners, int replicas) {
        this.replicas = replicas;
        all = List.copyOf(owners);
        owners.forEach(owner -> byName.put(owner.name(), owner));
        ring = Ring.of(Members.named(byName.keySet().toArray(String[]::new)), VNODES);
    }

    /** Returns the first server that stores a key. */
    NodeId of(@Nullable Object key) {
        return byName.getOrDefault(ring.owner(hash(key)).name(), all.get(0));
    }

    /** Returns the servers that store a key, in the order of the ring. */
    List<NodeId> replicas(@Nullable Object key) {
        return replicas == 1
                ? List.of(of(key))
                : ring.replicas(hash(key), replicas).stream()
                        .map(member -> byName.getOrDefault(member.name(), all.get(0)))
                        .toList();
    }

    private long hash(@Nullable Object key) {
        return ring.hash(String.valueOf(key).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the number of servers that store each key. */
    int replicas() {
        return replicas;
    }

    /** Returns all servers, each of which may store a part of a range of keys. */
    List<NodeId> all() {
        return all;
    }
}
