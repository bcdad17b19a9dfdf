package dev.orrery.algorithms.dynamo;

import dev.orrery.algorithms.dynamo.ReplicaMessage.Batch;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Fetch;
import dev.orrery.algorithms.dynamo.ReplicaMessage.NeverServed;
import dev.orrery.algorithms.dynamo.ReplicaMessage.OtherView;
import dev.orrery.algorithms.dynamo.ReplicaMessage.StillFetching;
import dev.orrery.algorithms.dynamo.ring.PartitionOwnership;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Fetched;
import dev.orrery.algorithms.dynamo.store.KeyedObject;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * The transfer of keys to a new owner of a partition, before it answers for them (DeCandia et al., §4.9).
 *
 * <p>It requests the keys from the former owners, and is done when N - min(R, W) + 1 of them have sent all. So at least one of them has
 * each acknowledged write. Each adopts the new view before it answers, so the remaining ones are too few for a quorum under the old view.
 *
 * <p>A former owner may have lost the partition before it had the keys. It has acknowledged no write then, and the owners before it stand in for it.
 */
final class KeyTransfer {
    private static final long RETRY_NANOS = 10_000_000;
    private static final long MAX_RETRY_NANOS = 1_000_000_000;

    /** The number of retries before the delay starts to grow. A source usually needs only a moment to adopt the view. */
    private static final int QUICK_RETRIES = 10;

    private final Replica replica;
    private final Membership membership;
    private final Runnable complete;

    /** The partitions whose keys are missing under the view of {@link #epoch}. */
    private final Set<Integer> missing = new TreeSet<>();

    private long epoch;

    /** The number of partitions that this incarnation has fetched, and the number of them that are durable. */
    private long fetched;

    private long durable;

    /**
     * Creates the transfer for one server.
     *
     * @param complete called when this server has all keys that it owns
     */
    KeyTransfer(Replica replica, Membership membership, Runnable complete) {
        this.replica = replica;
        this.membership = membership;
        this.complete = complete;
    }

    /** Requests the keys that are missing under the view just adopted. Without bootstrap, their former owners keep them for ever. */
    void begin() {
        if (!replica.options.bootstrap()) {
            return;
        }
        epoch = replica.ownership().epoch();
        long begunIn = epoch;
        missing.clear();
        missing.addAll(replica.ownership().missing());
        if (missing.isEmpty()) {
            completeWhenDurable();
        }
        for (int partition : List.copyOf(missing)) {
            long since = replica.ownership().since(partition);
            new Quorum(partition, since, () -> begunIn == epoch, () -> finish(partition, since)).begin();
        }
    }

    /** Whether this server has all its keys, even after a crash, so that their former owners may drop them. */
    boolean isComplete() {
        return durable == fetched && replica.ownership().missing().isEmpty();
    }

    private void finish(int partition, long since) {
        missing.remove(partition);
        fetched++;
        replica.journal.add(new Fetched(partition, since));
        if (missing.isEmpty()) {
            completeWhenDurable();
        }
    }

    private void completeWhenDurable() {
        long covered = fetched;
        if (durable == covered) {
            complete.run();
        } else {
            replica.journal.whenDurable(() -> {
                durable = covered;
                if (isComplete()) {
                    complete.run();
                }
            });
        }
    }

    /** Sends the keys of a partition to its new owner. */
    void receive(Fetch fetch, Reply reply) {
        SortedMap<String, Siblings> all = replica.storage.writtenBefore(fetch.since(), fetch.partition());
        if (all == null && !replica.ownership().hasGivenUp(fetch.partition(), fetch.since() - 1)) {
            reply.with(new StillFetching());
            return;
        }
        Message answer = all == null ? new NeverServed() : batch(all, fetch.after());
        // The adopted view must be durable before the answer is sent.
        replica.journal.whenDurable(() -> reply.with(answer));
    }

    private Batch batch(SortedMap<String, Siblings> all, String after) {
        SortedMap<String, Siblings> rest = after.isEmpty() ? all : all.tailMap(after + '\0');
        List<KeyedObject> objects = new ArrayList<>();
        for (Map.Entry<String, Siblings> object : rest.entrySet()) {
            if (objects.size() == replica.options.batch()) {
                break;
            }
            objects.add(new KeyedObject(object.getKey(), object.getValue()));
        }
        return new Batch(objects, objects.size() < rest.size());
    }

    /** The transfer of a partition from enough of the servers that owned it just before an epoch. */
    private final class Quorum {
        private final int partition;
        private final long since;
        private final BooleanSupplier isWanted;
        private final Runnable done;
        private final List<NodeId> sources;

        /** The number of sources that still have to send all keys. */
        private int needed;

        Quorum(int partition, long since, BooleanSupplier isWanted, Runnable done) {
            this.partition = partition;
            this.since = since;
            this.isWanted = isWanted;
            this.done = done;
            PartitionOwnership ownership = replica.ownership();
            sources = ownership.sources(partition, since - 1);
            needed = replica.options.sourcesNeeded(
                    ownership.table(since - 1).owners(partition).size(), sources.size());
        }

        void begin() {
            sources.forEach(source -> new Source(source, this).send());
            if (needed == 0) {
                done.run();
            }
        }

        boolean isOpen() {
            return needed > 0 && isWanted.getAsBoolean();
        }

        void sourceHasSentAll() {
            if (--needed == 0) {
                done.run();
            }
        }
    }

    /** The transfer from one former owner. */
    private final class Source implements Response {
        private final NodeId node;
        private final Quorum quorum;
        private String after = "";
        private int retries;
        private long retryNanos;

        Source(NodeId node, Quorum quorum) {
            this.node = node;
            this.quorum = quorum;
        }

        void send() {
            if (quorum.isOpen()) {
                Fetch fetch = new Fetch(epoch, quorum.partition, quorum.since, after);
                replica.host.request(node, fetch, replica.options.replicaTimeout(), this);
            }
        }

        @Override
        public void answered(Message answer) {
            if (!quorum.isOpen()) {
                return;
            }
            switch (answer) {
                case Batch batch -> take(batch);
                case NeverServed _ -> askEarlierOwners();
                case OtherView other -> {
                    membership.compare(node, other.epoch());
                    retryLater();
                }
                default -> retryLater();
            }
        }

        private void take(Batch batch) {
            retries = 0;
            batch.objects().forEach(replica::store);
            if (batch.more()) {
                replica.host.sometimes("a partition moves in several batches");
                after = batch.objects().get(batch.objects().size() - 1).key();
                send();
            } else {
                quorum.sourceHasSentAll();
            }
        }

        private void askEarlierOwners() {
            long since = replica.ownership().ownerSince(node, quorum.partition, quorum.since - 1);
            // The owners of the first view have served from the beginning.
            if (since > 1) {
                new Quorum(quorum.partition, since, quorum::isOpen, quorum::sourceHasSentAll).begin();
            }
        }

        @Override
        public void failed(Failure failure) {
            retryLater();
        }

        private void retryLater() {
            // The delay stays a fraction of the time waited, so a transfer resumes soon after a short outage.
            retryNanos =
                    ++retries <= QUICK_RETRIES ? RETRY_NANOS : Math.min(retryNanos + retryNanos / 8, MAX_RETRY_NANOS);
            replica.host.after("fetch-again", retryNanos, this::send);
        }
    }
}
