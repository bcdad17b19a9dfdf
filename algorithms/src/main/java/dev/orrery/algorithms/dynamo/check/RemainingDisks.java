package dev.orrery.algorithms.dynamo.check;

import dev.orrery.algorithms.dynamo.DynamoOptions;
import dev.orrery.algorithms.dynamo.DynamoServer;
import dev.orrery.algorithms.dynamo.store.Storage;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.algorithms.dynamo.version.Siblings.Version;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The data on the disks that were neither wiped nor removed. A server that is down counts with the data that it last had. */
final class RemainingDisks {
    private final Map<NodeId, DynamoServer> latest = new TreeMap<>();
    /** By server, the data of its last earlier incarnation that had recovered its disk. */
    private final Map<NodeId, Storage> earlier = new TreeMap<>();

    private boolean hadDropped;

    void booted(NodeId node, DynamoServer server) {
        DynamoServer previous = latest.put(node, server);
        if (previous != null && previous.isRunning()) {
            earlier.put(node, previous.storage());
            hadDropped |= previous.storage().hasDropped();
        }
    }

    void lost(NodeId node) {
        hadDropped = hasDropped();
        latest.remove(node);
        earlier.remove(node);
    }

    private List<Storage> all() {
        List<Storage> all = new ArrayList<>();
        latest.forEach((node, server) -> {
            Storage disk = server.isRunning() ? server.storage() : earlier.get(node);
            if (disk != null) {
                all.add(disk);
            }
        });
        return all;
    }

    /** Returns the versions of a key that win when all disks are merged. A replaced value counts only while an owner still serves it. */
    List<Version> surviving(String key, Ledger ledger, DynamoOptions options) {
        Siblings merged = Siblings.UNKNOWN;
        for (Storage disk : all()) {
            // Without bootstrap, no owner ever fetches the keys of a former owner.
            Siblings known = options.bootstrap() ? disk.everything(key) : disk.withHints(key);
            merged = options.clocksDecide() ? merged.latest(known) : merged.merge(known);
        }
        List<Version> versions = new ArrayList<>(merged.versions());
        // Former owners and expired hints can keep a value after its tombstone was dropped.
        versions.removeIf(version -> version.value() != null
                && ledger.replacedAt(version.value()) != Ledger.NEVER
                && !isServed(key, version));
        return versions;
    }

    /** Returns whether a deletion with an unknown outcome can explain that a key has no value. It leaves a tombstone for a while. */
    boolean mayHaveDeleted(String key) {
        return hasDropped()
                || all().stream().anyMatch(disk -> !disk.everything(key).equals(Siblings.UNKNOWN));
    }

    private boolean hasDropped() {
        return hadDropped || all().stream().anyMatch(Storage::hasDropped);
    }

    private boolean isServed(String key, Version version) {
        long epoch =
                all().stream().mapToLong(disk -> disk.ownership().epoch()).max().orElse(0);
        return all().stream()
                .anyMatch(disk -> disk.ownership().epoch() == epoch
                        && disk.keyspace().get(key).versions().contains(version));
    }
}
