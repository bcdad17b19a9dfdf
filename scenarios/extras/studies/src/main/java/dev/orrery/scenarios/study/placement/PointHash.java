package dev.orrery.scenarios.study.placement;

import com.dynatrace.hash4j.hashing.Hashing;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32;

/**
 * The hash functions that programs use for the points of a ring. A point is the hash of the member's name, a hyphen and a number. Weak functions
 * give similar texts similar hashes, so that the points are not spread evenly, however many there are.
 */
enum PointHash {
    XXH64,
    CRC32,
    FNV1,
    FNV1A,
    /** {@link String#hashCode}. */
    JAVA;

    private static final int FNV_PRIME = 0x01000193;
    private static final int FNV_OFFSET = 0x811C9DC5;
    private static final double CIRCLE = 0x1p64;

    /** A point on the circle of all hashes, with the number of its member. */
    private record Point(long hash, int member) {}

    /** Returns the share of the circle of each member. */
    double[] shares(Members members, int vnodes) {
        List<Point> points = new ArrayList<>();
        for (int member = 0; member < members.size(); member++) {
            Member named = members.get(member);
            for (int point = 0; point < vnodes; point++) {
                points.add(new Point(hash(named.name() + "-" + point), member));
            }
        }
        points.sort(Comparator.comparing(Point::hash, Long::compareUnsigned));
        double[] shares = new double[members.size()];
        long before = points.get(points.size() - 1).hash();
        for (Point point : points) {
            shares[point.member()] += unsigned(point.hash() - before) / CIRCLE;
            before = point.hash();
        }
        return shares;
    }

    private static double unsigned(long number) {
        return (number >>> 1) * 2.0 + (number & 1);
    }

    /** Returns the hash of a text. One of 32 bits is the upper half of the result. */
    private long hash(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return switch (this) {
            case XXH64 -> Hashing.xxh64().hashBytesToLong(bytes);
            case CRC32 -> {
                CRC32 sum = new CRC32();
                sum.update(bytes);
                yield sum.getValue() << Integer.SIZE;
            }
            case FNV1, FNV1A -> (long) fnv(bytes, this == FNV1) << Integer.SIZE;
            case JAVA -> (long) text.hashCode() << Integer.SIZE;
        };
    }

    private static int fnv(byte[] bytes, boolean multipliesFirst) {
        int hash = FNV_OFFSET;
        for (byte next : bytes) {
            int octet = next & 0xFF;
            hash = multipliesFirst ? hash * FNV_PRIME ^ octet : (hash ^ octet) * FNV_PRIME;
        }
        return hash;
    }

    /** Returns the name in scenarios, such as {@code crc32}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
