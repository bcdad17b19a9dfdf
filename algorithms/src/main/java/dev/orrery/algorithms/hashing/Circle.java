package dev.orrery.algorithms.hashing;

import java.util.ArrayList;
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
        int[] first = index(points);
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

    /** Returns the points in order, for display. */
    List<TableEntry> table(Members members, LongFunction<String> text) {
        List<TableEntry> table = new ArrayList<>(size());
        for (int place = 0; place < size(); place++) {
            table.add(new TableEntry(text.apply(point(place)), members.get(owner(place))));
        }
        return table;
    }

    /** Returns, for each value of the highest bits, the number of points before it. */
    private static int[] index(long[] points) {
        int[] buckets = new int[buckets(points.length)];
        int shift = shift(buckets.length);
        for (long point : points) {
            buckets[(int) ((point ^ SIGN_BIT) >>> shift)]++;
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
