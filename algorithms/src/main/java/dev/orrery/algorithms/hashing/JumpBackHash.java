package dev.orrery.algorithms.hashing;

import com.dynatrace.hash4j.consistent.ConsistentBucketHasher;
import com.dynatrace.hash4j.consistent.ConsistentHashing;

/**
 * JumpBackHash: like {@link Jump}, but from the last bucket backwards, in constant time and with integers only. The function is that
 * of hash4j with SplitMix64.
 *
 * <p>Source: Ertl, <i>JumpBackHash: Say Goodbye to the Modulo Operation to Distribute Keys Uniformly to Buckets</i>, 2024.
 */
public final class JumpBackHash extends NameOrder {
    private static final ConsistentBucketHasher HASHER = ConsistentHashing.jumpBackHashSplitMix64();

    JumpBackHash(Members members, boolean asGiven) {
        super(members.requireEqualWeights("jumpback"), asGiven);
    }

    /** Returns the bucket of a hash, from 0 to {@code buckets - 1}. */
    static int bucket(long hash, int buckets) {
        return HASHER.getBucket(hash, buckets);
    }

    @Override
    int bucketOf(long hash, int buckets) {
        return bucket(hash, buckets);
    }

    @Override
    public JumpBackHash with(Members next) {
        return new JumpBackHash(next, asGiven);
    }
}
