package dev.orrery.algorithms.dynamo;

import dev.orrery.algorithms.dynamo.DynamoOptions.Conflicts;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Write;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Put;
import dev.orrery.algorithms.dynamo.ring.PartitionOwnership;
import dev.orrery.algorithms.dynamo.ring.PartitionTable;
import dev.orrery.algorithms.dynamo.ring.Partitions;
import dev.orrery.algorithms.dynamo.ring.View;
import dev.orrery.algorithms.dynamo.store.Journal;
import dev.orrery.algorithms.dynamo.store.JournalRecord;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Hinted;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Stored;
import dev.orrery.algorithms.dynamo.store.KeyedObject;
import dev.orrery.algorithms.dynamo.store.Keyspace;
import dev.orrery.algorithms.dynamo.store.Storage;
import dev.orrery.algorithms.dynamo.version.Dot;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.algorithms.dynamo.version.Siblings.Version;
import dev.orrery.algorithms.dynamo.version.VersionVector;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One server's local state: its data, its writes, and the servers that it considers down. */
final class Replica {
    final Host host;
    final DynamoOptions options;
    final DynamoRules rules;
    final Storage storage;
    final Journal journal;

    /** The servers that did not answer, until they are heard from again: "a purely local notion" of failure (§4.8.3). */
    private final Map<NodeId, Long> suspects = new TreeMap<>();

    /** The number of requests from clients and servers in this incarnation. */
    long requests;

    private final Function<View, PartitionTable> tables;
    private long life;
    private long counter;

    Replica(Host host, DynamoOptions options, DynamoRules rules, Function<View, PartitionTable> tables) {
        this.host = host;
        this.options = options;
        this.rules = rules;
        this.tables = tables;
        this.storage = new Storage(host.self(), new Partitions(options.partitions()), tables);
        this.journal = new Journal(host, storage, options.compactAfter());
        beginLife();
    }

    /** Starts a new life, because earlier writes of this server may be lost; see {@link Dot}. */
    void beginLife() {
        life = Math.max(life + 1, host.clock().monotonic());
        counter = 0;
    }

    NodeId self() {
        return host.self();
    }

    PartitionOwnership ownership() {
        return storage.ownership();
    }

    Keyspace keyspace() {
        return storage.keyspace();
    }

    /** Whether it may answer for a partition that it owns. */
    boolean serves(int partition) {
        return ownership().serves(partition)
                || (ownership().owns(partition) && (!options.bootstrap() || rules.servesBeforeFetching()));
    }

    /** Returns the siblings of a key, as an owner or from hints. */
    Siblings known(String key) {
        Siblings known = keyspace().get(key);
        for (NodeId home : storage.hints().keySet()) {
            Hinted hint = liveHint(home, key);
            known = hint == null ? known : known.merge(hint.object().siblings());
        }
        return known;
    }

    private @Nullable Hinted liveHint(NodeId home, String key) {
        Hinted hint = storage.hint(home, key);
        return hint == null || hasExpired(hint) ? null : hint;
    }

    /** Returns whether a hint is so old that its key may have been deleted, and the tombstone dropped. */
    boolean hasExpired(Hinted hint) {
        return host.clock().monotonic() - hint.since() > options.tombstoneGrace();
    }

    /** Applies a write as its coordinator: the new version replaces those that the client had read, and the rest stay siblings. */
    Siblings write(Put put) {
        counter = rules.nextCounter(counter);
        Dot dot = new Dot(self(), life, Math.max(1, counter));
        Object value = put.value();
        Siblings known = keyspace().get(put.key());
        long time = options.conflicts() == Conflicts.CLIENT_CLOCK
                ? put.wallTime()
                : host.clock().wall();
        Version version = new Version(dot, time, value);
        Siblings written = options.clocksDecide()
                ? known.latest(new Siblings(VersionVector.NOTHING.with(dot), List.of(version)))
                : known.write(put.context(), dot, value == null ? null : version);
        journal.add(new Stored(put.key(), written));
        return written;
    }

    /** Merges the siblings of two replicas. */
    Siblings merge(Siblings one, Siblings other) {
        return options.clocksDecide() ? one.latest(other) : rules.merge(one, other);
    }

    /** Runs an action as soon as this server counts as having all records so far. */
    void whenStored(Runnable then) {
        if (options.durable()) {
            journal.whenDurable(then);
        } else {
            then.run();
        }
    }

    /** Merges another replica's siblings of a key. */
    void store(KeyedObject object) {
        Siblings known = keyspace().get(object.key());
        Siblings merged = merge(known, object.siblings());
        if (!merged.equals(known)) {
            journal.add(new Stored(object.key(), merged));
        }
    }

    /** Stores a hint for another server. A merged hint keeps its age, or its older values could outlive their tombstones. */
    void keepFor(NodeId home, KeyedObject object) {
        keepFor(home, object, host.clock().monotonic());
    }

    private void keepFor(NodeId home, KeyedObject object, long since) {
        Hinted earlier = liveHint(home, object.key());
        JournalRecord hint = earlier == null
                ? new Hinted(home, object, since)
                : new Hinted(
                        home,
                        new KeyedObject(object.key(), merge(earlier.object().siblings(), object.siblings())),
                        earlier.since());
        if (rules.remembersHints()) {
            journal.add(hint);
        } else {
            storage.apply(hint);
        }
    }

    /**
     * Keeps the keys that this server gives up in the next view as hints. Unless quorums overlap, a new owner fetches them from only one
     * former owner, which may lack a write. The hints are as old as the view, or they could outlive the tombstones of later deletions.
     */
    void handOver(View next, long issuedAt) {
        if (options.quorumsOverlap() || !options.bootstrap()) {
            return;
        }
        for (int partition = 0; partition < options.partitions(); partition++) {
            List<NodeId> owners = tables.apply(next).owners(partition);
            if (ownership().serves(partition) && !owners.contains(self())) {
                List<NodeId> newcomers = new ArrayList<>(owners);
                newcomers.removeAll(ownership().latest().owners(partition));
                keyspace()
                        .objects(partition)
                        .forEach((key, siblings) ->
                                newcomers.forEach(owner -> keepFor(owner, new KeyedObject(key, siblings), issuedAt)));
            }
        }
    }

    /** Sends the siblings of a key to a replica, which may be this one, without waiting for an answer. */
    void send(NodeId node, KeyedObject object) {
        if (node.equals(self())) {
            store(object);
        } else {
            host.send(node, new Write(ownership().epoch(), object, null));
        }
    }

    /** Reports the amount of stored data. */
    void reportLoad() {
        long keys = 0;
        for (int partition = 0; partition < options.partitions(); partition++) {
            keys += ownership().owns(partition) ? keyspace().keys(partition) : 0;
        }
        host.state("keys", keys);
        host.state("requests", requests);
    }

    void suspect(NodeId node) {
        suspects.putIfAbsent(node, host.clock().monotonic());
    }

    /** Returns the nanoseconds for which a server has been considered down; 0 if it is not. */
    long downFor(NodeId node) {
        Long since = suspects.get(node);
        return since == null ? 0 : host.clock().monotonic() - since;
    }

    void heardOf(NodeId node) {
        suspects.remove(node);
    }

    /** The servers considered down; null if there are none. */
    @Nullable
    List<NodeId> suspects() {
        return suspects.isEmpty() ? null : List.copyOf(suspects.keySet());
    }

    boolean suspects(NodeId node) {
        return suspects.containsKey(node);
    }
}
