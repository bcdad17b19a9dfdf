package dev.orrery.algorithms.dynamo;

import dev.orrery.algorithms.dynamo.ring.View;
import dev.orrery.algorithms.dynamo.store.KeyedObject;
import dev.orrery.algorithms.dynamo.store.MerkleTree;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages between servers. */
sealed interface ReplicaMessage extends Message {

    /** A message that is only valid under the sender's view of the ring. */
    sealed interface UnderView extends ReplicaMessage {
        /** The epoch of the sender's view. */
        long epoch();
    }

    /** Requests the siblings of a key; answered with {@link Known}. */
    record Read(long epoch, String key) implements UnderView {
        @Override
        public int size() {
            return 16 + key.length();
        }
    }

    /** The siblings of a key. */
    record Known(Siblings siblings) implements ReplicaMessage {
        @Override
        public int size() {
            return 8 + siblings.size();
        }
    }

    /**
     * Sends an object that the replica merges into its own; answered with {@link Stored}.
     *
     * @param home the owner that did not answer, if this is a hint for it (§4.6); else null
     */
    record Write(long epoch, KeyedObject object, @Nullable NodeId home) implements UnderView {
        @Override
        public int size() {
            return 16 + KeyedObject.size(List.of(object));
        }
    }

    /** Confirms that an object is durable. */
    record Stored() implements ReplicaMessage {}

    /** Refuses a message because the receiver has another view. */
    record OtherView(long epoch) implements ReplicaMessage {}

    /** Refuses a message because the owner has not received all keys yet. */
    record StillFetching() implements ReplicaMessage {}

    /** Answers a {@link Fetch}: the server lost the partition before it had received all keys. */
    record NeverServed() implements ReplicaMessage {}

    /** The epochs of the sender's view, and of the last view under which it has all its keys (§4.8.1). */
    record Gossip(long epoch, long settled) implements ReplicaMessage {}

    /** The views that the receiver lacks. */
    record Views(List<View> views) implements ReplicaMessage {
        @Override
        public int size() {
            return 16
                    + views.stream()
                            .mapToInt(view -> 8 + 12 * view.members().size())
                            .sum();
        }
    }

    /**
     * Requests the keys of a partition; answered with {@link Batch}es.
     *
     * @param since the epoch in which the sender, or a former owner that never served, became an owner of it
     * @param after the last key received; empty at first
     */
    record Fetch(long epoch, int partition, long since, String after) implements UnderView {}

    /** Some objects of a partition, in the order of their keys, and whether there are more. */
    record Batch(List<KeyedObject> objects, boolean more) implements ReplicaMessage {
        @Override
        public int size() {
            return 16 + KeyedObject.size(objects);
        }
    }

    /** The roots of the Merkle trees of all partitions that sender and receiver both own (§4.7). */
    record Roots(long epoch, List<Integer> partitions, List<Long> roots) implements UnderView {
        @Override
        public int size() {
            return 16 + 12 * roots.size();
        }
    }

    /** The digests of a differing node's children, in a partition's Merkle tree. */
    record Children(long epoch, int partition, int node, List<Long> digests) implements UnderView {
        /** Refuses a node without children, as in a message that was damaged on its way. */
        public Children {
            MerkleTree.requireInner(node);
        }
    }

    /** The objects of a differing leaf; {@code answer} requests those of the receiver. */
    record Exchange(long epoch, int partition, int leaf, List<KeyedObject> objects, boolean answer)
            implements UnderView {
        /** Refuses a node that is not a leaf, as in a message that was damaged on its way. */
        public Exchange {
            MerkleTree.requireLeaf(leaf);
        }

        @Override
        public int size() {
            return 24 + KeyedObject.size(objects);
        }
    }

    /**
     * Requests the removal of a tombstone, since all owners know of the deletion and no message with the value is left.
     */
    record Forget(long epoch, KeyedObject tombstone) implements UnderView {
        @Override
        public int size() {
            return 16 + KeyedObject.size(List.of(tombstone));
        }
    }
}
