package dev.orrery.algorithms.hashing;

import dev.orrery.sim.random.Mix;

/**
 * AnchorHash: a fixed number of buckets, some of which are in use. If a hash falls into a removed bucket, it is hashed again to
 * one of those that were in use when that bucket was removed, and so on.
 *
 * <p>Source: Mendelson et al., <i>AnchorHash: A Scalable Consistent Hash</i>, 2020, Algorithm 3, whose names are used here.
 */
public final class AnchorHash implements Buckets {
    /** For a removed bucket, the number of buckets left after its removal; 0 for one in use. */
    private final int[] a;

    /** By bucket, the one that replaced it in {@code w} when it was removed. */
    private final int[] k;

    /** By bucket, its index in {@code w}, or the last one it had. */
    private final int[] l;

    /** The buckets in use, in the first {@code n} entries. */
    private final int[] w;

    /** The removed buckets, the last one on top. */
    private final int[] r;

    private final int n;

    private AnchorHash(int[] a, int[] k, int[] l, int[] w, int[] r, int n) {
        this.a = a;
        this.k = k;
        this.l = l;
        this.w = w;
        this.r = r;
        this.n = n;
    }

    /**
     * Creates a placement.
     *
     * @param capacity the maximum number of members, now and later
     * @throws IllegalArgumentException if there are more, or their weights differ
     */
    public static Placement of(Members members, int capacity) {
        return BucketPlacement.of(members.requireEqualWeights("anchor"), count -> working(count, capacity));
    }

    private static AnchorHash working(int count, int capacity) {
        if (count > capacity) {
            throw full(capacity);
        }
        int[] a = new int[capacity];
        int[] r = new int[capacity];
        int[] inOrder = new int[capacity];
        for (int b = capacity - 1; b >= 0; b--) {
            inOrder[b] = b;
            if (b >= count) {
                a[b] = b;
                r[capacity - 1 - b] = b;
            }
        }
        return new AnchorHash(a, inOrder, inOrder.clone(), inOrder.clone(), r, count);
    }

    private static IllegalArgumentException full(int capacity) {
        return new IllegalArgumentException("this placement has room for at most " + capacity
                + " nodes; create one with a higher capacity, which moves nearly all keys");
    }

    @Override
    public int bucket(long hash) {
        int b = Buckets.spread(hash, a.length);
        while (a[b] > 0) {
            int h = Buckets.spread(Mix.combine(hash, b), a[b]);
            while (a[h] >= a[b]) {
                h = k[h];
            }
            b = h;
        }
        return b;
    }

    @Override
    public int next() {
        if (n == a.length) {
            throw full(a.length);
        }
        return r[a.length - n - 1];
    }

    @Override
    public AnchorHash add() {
        int b = next();
        AnchorHash next = copy(n + 1);
        next.a[b] = 0;
        next.l[w[n]] = n;
        next.w[l[b]] = b;
        next.k[b] = b;
        return next;
    }

    @Override
    public AnchorHash remove(int b) {
        AnchorHash next = copy(n - 1);
        next.r[a.length - n] = b;
        next.a[b] = next.n;
        int successor = w[next.n];
        next.w[l[b]] = successor;
        next.k[b] = successor;
        next.l[successor] = l[b];
        return next;
    }

    private AnchorHash copy(int working) {
        return new AnchorHash(a.clone(), k.clone(), l.clone(), w.clone(), r.clone(), working);
    }
}
