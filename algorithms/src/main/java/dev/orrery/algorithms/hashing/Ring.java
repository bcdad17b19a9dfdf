package dev.orrery.algorithms.hashing;

import com.dynatrace.hash4j.hashing.Hashing;
import dev.orrery.sim.random.Mix;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A consistent hash ring with virtual nodes. Each member has several virtual nodes, which are points on the circle of all hashes. A key
 * belongs to the member with the first point at or after the key's hash, wrapping around from the highest point to the lowest.
 *
 * <p>A member's points depend only on its name and weight, so the same members always produce the same ring. When a member joins, keys move
 * only to that member. When a member leaves, only its own keys move.
 *
 * <p>Sources: Karger et al., <i>Consistent Hashing and Random Trees</i>, STOC 1997; DeCandia et al., <i>Dynamo</i>, SOSP 2007, §4.2 for
 * virtual nodes and §4.3 for the preference list.
 */
public final class Ring extends CirclePlacement {
    private static final int MAX_POINTS = 1 << 30;

    private final int vnodes;

    private Ring(Members members, int vnodes, Circle circle) {
        super(members, circle);
        this.vnodes = vnodes;
    }

    /**
     * Creates a ring for the given members.
     *
     * @param vnodes the number of virtual nodes for a member of weight 1, at least 1; other members get a proportional number, but at least
     *     1
     * @throws IllegalArgumentException if {@code vnodes} is less than 1, or there would be more than 2<sup>30</sup> virtual nodes
     */
    public static Ring of(Members members, int vnodes) {
        if (vnodes < 1) {
            throw new IllegalArgumentException("the number of vnodes per node must be at least 1, not " + vnodes);
        }
        long[] points = new long[size(members, vnodes)];
        int size = 0;
        for (int i = 0; i < members.size(); i++) {
            long[] some = points(members.get(i), i, vnodes);
            System.arraycopy(some, 0, points, size, some.length);
            size += some.length;
        }
        return new Ring(members, vnodes, Circle.of(points));
    }

    private static int size(Members members, int vnodes) {
        Circle.checkOwners(members.size());
        long size = 0;
        for (Member member : members) {
            size += count(member, vnodes);
        }
        if (size > MAX_POINTS) {
            throw new IllegalArgumentException(
                    "a ring can have at most " + MAX_POINTS + " vnodes; use fewer vnodes per node, or lower weights");
        }
        return (int) size;
    }

    /** Returns the number of points of a member. */
    private static int count(Member member, int vnodes) {
        return (int) Math.max(1, Math.rint(Math.min(member.weight() * vnodes, Integer.MAX_VALUE)));
    }

    /** Returns the points of a member with an index among the members. */
    private static long[] points(Member member, int place, int vnodes) {
        long name = Hashing.xxh64().hashBytesToLong(member.name().getBytes(StandardCharsets.UTF_8));
        long[] points = new long[count(member, vnodes)];
        for (int replica = 0; replica < points.length; replica++) {
            points[replica] = Circle.point(Mix.combine(name, replica), place);
        }
        return points;
    }

    @Override
    public Ring with(Members next) {
        return of(next, vnodes);
    }

    /** Returns the total number of points (virtual nodes) on the ring. */
    public int points() {
        return circle().size();
    }

    /** Returns the index of the first point at or after a hash. Hashes that map to the same point have the same preference list. */
    public int pointAt(long hash) {
        return circle().placeAt(hash);
    }

    /** Returns the arcs between the points, in ascending order. All keys in an arc have the same preference list as {@link Arc#to()}. */
    public List<Arc> arcs() {
        List<Arc> arcs = new ArrayList<>(circle().size());
        for (int place = 0; place < circle().size(); place++) {
            if (!isHidden(place)) {
                arcs.add(arc(place));
            }
        }
        return arcs;
    }

    /** Returns the fraction of the hash space that each member owns, in the order of {@link #members()}. The fractions sum to 1. */
    public double[] shares() {
        double[] shares = new double[members().size()];
        for (int place = 0; place < circle().size(); place++) {
            if (!isHidden(place)) {
                shares[circle().owner(place)] += arc(place).share();
            }
        }
        return shares;
    }

    /** Returns the points as unsigned numbers, in ascending order. */
    @Override
    public List<TableEntry> table() {
        return circle().table(members(), Long::toUnsignedString);
    }

    private Arc arc(int place) {
        return new Arc(circle().point(place == 0 ? circle().size() - 1 : place - 1), circle().point(place));
    }

    /** Whether a point has no arc: of equal points, only the first has one. The others only matter for replicas. */
    private boolean isHidden(int place) {
        return place > 0 && circle().point(place) == circle().point(place - 1);
    }
}
