package dev.orrery.sim.explore;

import dev.orrery.sim.collection.IntList;
import dev.orrery.sim.collection.LongIntMap;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.trace.RecordShapes;
import java.util.ArrayList;
import java.util.List;

/** Numbers all messages that a search has met. Equal messages between the same nodes have the same number. */
final class MessageTable {
    private final RecordShapes shapes;
    private final List<NodePermutation> permutations;
    private final LongIntMap numbers = new LongIntMap();
    private final List<Envelope> envelopes = new ArrayList<>();
    private final SymmetryHashes hashes;
    private final IntList receivers = new IntList();

    MessageTable(RecordShapes shapes, List<NodePermutation> permutations) {
        this.shapes = shapes;
        this.permutations = permutations;
        hashes = new SymmetryHashes(permutations.size());
    }

    /** Returns the number of a message, a new one if it was not met before. */
    int number(Envelope envelope) {
        long key = hash(envelope, permutations.get(0));
        int known = numbers.get(key);
        if (known != LongIntMap.NONE) {
            return known;
        }
        numbers.put(key, envelopes.size());
        hashes.set(
                envelopes.size(),
                permutations.stream()
                        .mapToLong(permutation -> hash(envelope, permutation))
                        .toArray());
        envelopes.add(envelope);
        receivers.add(envelope.to().index());
        return envelopes.size() - 1;
    }

    /** Returns the hash of a message under a permutation of nodes. */
    long hash(Envelope envelope, NodePermutation permutation) {
        Fingerprint print = new Fingerprint(shapes, permutation);
        NodeId from = envelope.from();
        print.value(from).value(envelope.to()).number(envelope.requestId()).value(envelope.message());
        return print.hash();
    }

    Envelope get(int number) {
        return envelopes.get(number);
    }

    /** Returns the index of the node that receives a message. */
    int receiver(int number) {
        return receivers.get(number);
    }

    /** Returns the hashes of all messages, under each permutation. */
    SymmetryHashes hashes() {
        return hashes;
    }

    int size() {
        return envelopes.size();
    }
}
