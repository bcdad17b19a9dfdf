package dev.orrery.algorithms.hashing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;

/**
 * The points of a hash ring in order, each with its owner, and an index by their highest bits. It takes 10 to 12 bytes per
 * point, and a lookup reads one or two points.
 *
 * <p>A point and its owner are one number: the upper 44 bits are the point, the lower 20 the owner. So of equal points, that of
 * the lowest owner comes first. As a hash, a point is the last one with its upper bits.
 *
 * <p>Hashes are unsigned. They are stored with their sign bit inverted, so that their order is that of signed numbers.
 */
final class Circle {
    private static final int MAX_OWNERS = 1 << 20;

    private static final long OWNER_BITS = MAX_OWNERS - 1;
    private static final long SIGN_BIT = Long.MIN_VALUE;

    /** The points, and a sentinel at the end: higher than any hash, with the owner of the first point. */
    private final long[] points;

    /** By the highest bits of a hash, the index of the first point with these bits or higher ones. */
    private final int[] first;

    private final int shift;

    private Circle(long[] points, int[] first) {
        this.points = points;
        this.first = first;
        this.shift = shift(first.length);
        points[points.length - 1] = (Long.MAX_VALUE & ~OWNER_BITS) | (points[0] & OWNER_BITS);
    }

    /** Creates the circle of some points made by {@link #point(long, int)}, at least one. */
    static Circle of(long[] points) {
        long[] inOrder = new long[points.length + 1];
        int[] first = index(points, points.length);
        int[] next = first.clone();
        int shift = shift(first.length);
        for (long point : points) {
            int bucket = (int) ((point ^ SIGN_BIT) >>> shift);
            int place = next[bucket]++;
            for (; place > first[bucket] && inOrder[place - 1] > point; place--) {
                inOrder[place] = inOrder[place - 1];
            }
            inOrder[place] = point;
        }
        return new Circle(inOrder, first);
    }

    /**
     * Checks that the owners can be numbered.
     *
     * @throws IllegalArgumentException if there are more than 2<sup>20</sup>
     */
    static void checkOwners(int owners) {
        if (owners > MAX_OWNERS) {
            throw new IllegalArgumentException("a ring can have at most " + MAX_OWNERS + " nodes, not " + owners);
        }
    }

    /** Encodes the point at a hash and its owner, from 0. */
    static long point(long hash, int owner) {
        return ((hash ^ SIGN_BIT) & ~OWNER_BITS) | owner;
    }

    /** The number of points, at least 1. */
    int size() {
        return points.length - 1;
    }

    /** Returns the last hash that belongs to a point. */
    long point(int place) {
        return (points[place] ^ SIGN_BIT) | OWNER_BITS;
    }

    int owner(int place) {
        return (int) (points[place] & OWNER_BITS);
    }

    /** Returns the owner of the first point at or after a hash; after the highest point, the lowest follows. */
    int ownerAt(long hash) {
        return owner(search(point(hash, 0)));
    }

    /** Returns the index of the first point at or after a hash; after the highest point, the lowest follows. */
    int placeAt(long hash) {
        int place = search(point(hash, 0));
        return place == size() ? 0 : place;
    }

    private int search(long point) {
        int place = first[(int) ((point ^ SIGN_BIT) >>> shift)];
        while (points[place] < point) {
            place++;
        }
        return place;
    }

    /** Returns the index of a point, or that at which it would be inserted. */
    private int placeOf(long point) {
        int place = search(point & ~OWNER_BITS);
        while (place < size() && points[place] < point) {
            place++;
        }
        return place;
    }

    /**
     * Adds the owners from a hash on to a preference list, until it is full or the circle ends, since an owner may have no
     * points.
     */
    List<Member> walk(long hash, PreferenceList list) {
        int place = placeAt(hash);
        for (int steps = 0; steps < size() && list.add(owner(place)); steps++) {
            place = place + 1 == size() ? 0 : place + 1;
        }
        return list.list();
    }

    /** Returns the points in order, for display. */
    List<TableEntry> table(Members members, LongFunction<String> text) {
        List<TableEntry> table = new ArrayList<>(size());
        for (int place = 0; place < size(); place++) {
            table.add(new TableEntry(text.apply(point(place)), members.get(owner(place))));
        }
        return table;
    }

    /** Returns the circle with one more owner. The numbers of existing owners from this one on increase by 1. */
    Circle plus(int owner, long[] joining) {
        long[] added = joining.clone();
        Arrays.sort(added);
        long[] next = new long[points.length + added.length];
        int from = 0;
        for (int i = 0; i < added.length; i++) {
            int to = placeOf(added[i]);
            System.arraycopy(points, from, next, from + i, to - from);
            from = to;
        }
        System.arraycopy(points, from, next, from + added.length, size() - from);
        for (int place = 0; place < next.length; place++) {
            // Adds 1 if the owner is not below the new one. Without a branch, the loop can be vectorized.
            next[place] += (owner - 1 - (next[place] & OWNER_BITS)) >>> 63;
        }
        for (int i = 0; i < added.length; i++) {
            next[placeOf(added[i]) + i] = added[i];
        }
        return new Circle(next, indexAfter(added, 1, next));
    }

    /** Returns the circle without an owner. The numbers of higher owners decrease by 1. */
    Circle minus(int owner, long[] leaving) {
        long[] gone = leaving.clone();
        Arrays.sort(gone);
        long[] next = new long[points.length - gone.length];
        int from = 0;
        for (int i = 0; i < gone.length; i++) {
            // An owner may have two equal points; each is removed once.
            int to = Math.max(from, placeOf(gone[i]));
            System.arraycopy(points, from, next, from - i, to - from);
            from = to + 1;
        }
        System.arraycopy(points, from, next, from - gone.length, size() - from);
        for (int place = 0; place < next.length; place++) {
            next[place] -= (owner - (next[place] & OWNER_BITS)) >>> 63;
        }
        return new Circle(next, indexAfter(gone, -1, next));
    }

    /** Returns the index after some points were added or removed; {@code step} is 1 or -1 for each of them. */
    private int[] indexAfter(long[] changed, int step, long[] nextPoints) {
        if (buckets(nextPoints.length - 1) != first.length) {
            return index(nextPoints, nextPoints.length - 1);
        }
        int[] next = new int[first.length];
        int bucket = 0;
        for (int i = 0; i <= changed.length; i++) {
            int end = i < changed.length ? 1 + (int) ((changed[i] ^ SIGN_BIT) >>> shift) : next.length;
            int moved = i * step;
            for (; bucket < end; bucket++) {
                next[bucket] = first[bucket] + moved;
            }
        }
        return next;
    }

    /** Returns, for each value of the highest bits, the number of points before it. */
    private static int[] index(long[] points, int size) {
        int[] buckets = new int[buckets(size)];
        int shift = shift(buckets.length);
        for (int i = 0; i < size; i++) {
            buckets[(int) ((points[i] ^ SIGN_BIT) >>> shift)]++;
        }
        int before = 0;
        for (int bucket = 0; bucket < buckets.length; bucket++) {
            int count = buckets[bucket];
            buckets[bucket] = before;
            before += count;
        }
        return buckets;
    }

    /** Returns the size of the index: a power of two, at least 2, with one or two points per entry on average. */
    private static int buckets(int size) {
        return Math.max(2, Integer.highestOneBit(size));
    }

    private static int shift(int buckets) {
        return Long.SIZE - Integer.numberOfTrailingZeros(buckets);
    }
}
