package dev.orrery.algorithms.hashing;

/**
 * Jump consistent hash: a key jumps from bucket to bucket, until a jump would lead beyond the last one. It needs no memory.
 *
 * <p>Source: Lamping and Veach, <i>A Fast, Minimal Memory, Consistent Hash Algorithm</i>, 2014.
 */
public final class Jump extends NameOrder {
    Jump(Members members, boolean asGiven) {
        super(members.requireEqualWeights("jump"), asGiven);
    }

    /**
     * Returns the bucket of a hash, with the paper's function.
     *
     * @param buckets the number of buckets, at least 1
     * @return from 0 to {@code buckets - 1}
     */
    public static int bucket(long key, int buckets) {
        long b = -1;
        long j = 0;
        while (j < buckets) {
            b = j;
            key = key * 2862933555777941757L + 1;
            // A long, since the highest value is 2^31.
            j = (long) ((b + 1) * (0x1p31 / ((key >>> 33) + 1)));
        }
        return (int) b;
    }

    @Override
    int bucketOf(long hash, int buckets) {
        return bucket(hash, buckets);
    }

    @Override
    public Jump with(Members next) {
        return new Jump(next, asGiven);
    }
}
