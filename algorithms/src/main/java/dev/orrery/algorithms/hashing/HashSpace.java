package dev.orrery.algorithms.hashing;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The division of all hashes into the arcs of a ring or the slots of a table. All keys of a part have the same nodes. */
public final class HashSpace {
    /** A placement that may be a ring or a table. */
    public interface Source {
        /** Returns null for a placement that computes its nodes in another way. */
        @Nullable
        HashSpace space();
    }

    private final double[] ends;

    /** The width of a hash; 0 if the number of a slot is one of its hashes. */
    private final int bits;

    private final boolean isRing;

    private HashSpace(double[] ends, int bits, boolean isRing) {
        this.ends = ends;
        this.bits = bits;
        this.isRing = isRing;
    }

    /** Returns the parts of a placement; empty unless it is a built-in ring or table. */
    public static Optional<HashSpace> of(Placement placement) {
        if (placement instanceof CirclePlacement circle) {
            return Optional.of(circle.space());
        }
        return Optional.ofNullable(placement instanceof Source source ? source.space() : null);
    }

    /** Divides hashes of some bits at ascending fractions of their range. */
    static HashSpace ofRing(DoubleStream borders, int bits) {
        double[] all = DoubleStream.concat(borders, DoubleStream.of(1)).toArray();
        return new HashSpace(
                IntStream.range(0, all.length)
                        .filter(i -> all[i] > (i == 0 ? 0 : all[i - 1]))
                        .mapToDouble(i -> all[i])
                        .toArray(),
                bits,
                true);
    }

    static HashSpace ofRing(Circle circle, int bits) {
        return ofRing(IntStream.range(0, circle.size()).mapToDouble(place -> fraction(circle.point(place))), bits);
    }

    /** @param isSpread whether the highest bits of a hash choose its slot, instead of a remainder */
    static HashSpace ofTable(int slots, boolean isSpread) {
        double[] ends = new double[slots];
        Arrays.setAll(ends, slot -> (slot + 1.0) / slots);
        return new HashSpace(ends, isSpread ? Long.SIZE : 0, false);
    }

    /** Returns the position of an unsigned hash, from 0 to 1. */
    static double fraction(long hash) {
        return (hash >>> 11) * 0x1p-53;
    }

    /** Returns whether the parts are arcs between points. */
    public boolean isRing() {
        return isRing;
    }

    /** Returns the number of parts. The arc around 0 counts twice. */
    public int size() {
        return ends.length;
    }

    /** Returns the number of points or slots. */
    public int entries() {
        return isRing ? Math.max(1, size() - 1) : size();
    }

    /** Returns the fraction of all hashes up to the end of a part. */
    public double end(int part) {
        return part < 0 ? 0 : ends[part];
    }

    /** Returns a hash that belongs to a part. */
    public long hash(int part) {
        double middle = (end(part - 1) + end(part)) / 2;
        return bits == 0 ? part : (long) (middle * 0x1p63) << 1 >>> (Long.SIZE - bits);
    }
}
