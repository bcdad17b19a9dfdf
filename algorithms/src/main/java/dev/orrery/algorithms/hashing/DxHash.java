package dev.orrery.algorithms.hashing;

import dev.orrery.sim.random.RandomStream;
import java.util.BitSet;

/**
 * DxHash: a hash is the seed of a sequence of bucket numbers, and the first bucket in use is the result. It needs one bit per
 * bucket.
 *
 * <p>Source: Dong and Wang, <i>DxHash: A Scalable Consistent Hash Based on the Pseudo-Random Sequence</i>, 2021.
 */
public final class DxHash implements Buckets {
    /**
     * The maximum length of the sequence, as a multiple of the capacity. Even with one bucket in use, a hash reaches it
     * with a probability of e^-64.
     */
    private static final long MAX_DRAWS_FACTOR = 64;

    private final BitSet working;
    private final int capacity;

    private DxHash(BitSet working, int capacity) {
        this.working = working;
        this.capacity = capacity;
    }

    /**
     * Creates a placement.
     *
     * @param capacity the maximum number of members, now and later; if half of it is used, a lookup takes two draws on
     *     average
     * @throws IllegalArgumentException if there are more, or their weights differ
     */
    public static Placement of(Members members, int capacity) {
        return BucketPlacement.of(members.requireEqualWeights("dx"), count -> {
            BitSet working = new BitSet();
            working.set(0, count);
            return new DxHash(working, capacity).checked();
        });
    }

    private DxHash checked() {
        if (working.length() > capacity) {
            throw new IllegalArgumentException("this placement has room for at most " + capacity
                    + " nodes; create one with a higher capacity, which moves nearly all keys");
        }
        return this;
    }

    @Override
    public int bucket(long hash) {
        RandomStream sequence = new RandomStream(hash);
        for (long draws = MAX_DRAWS_FACTOR * capacity; draws > 0; draws--) {
            int bucket = Buckets.spread(sequence.next(), capacity);
            if (working.get(bucket)) {
                return bucket;
            }
        }
        return working.nextSetBit(0);
    }

    @Override
    public int next() {
        return working.nextClearBit(0);
    }

    @Override
    public DxHash add() {
        BitSet more = (BitSet) working.clone();
        more.set(next());
        return new DxHash(more, capacity).checked();
    }

    @Override
    public DxHash remove(int bucket) {
        BitSet fewer = (BitSet) working.clone();
        fewer.clear(bucket);
        return new DxHash(fewer, capacity);
    }
}
