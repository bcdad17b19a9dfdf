package dev.orrery.algorithms.hashing;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * The two hash types of an HAProxy backend. Neither depends on names or addresses: the ring is built from server IDs, which are
 * positions in the configuration unless they are set, and the map is built in configuration order.
 *
 * <p>Source: HAProxy 2.6, {@code lb_chash.c}, {@code lb_map.c} and {@code backend.c}.
 */
public final class Haproxy {
    /** The key for a URL parameter with an empty value. HAProxy hashes that value, whereas an empty key means that there is none. */
    public static final String EMPTY_VALUE = "(empty value)";

    private static final byte[] EMPTY_VALUE_BYTES = EMPTY_VALUE.getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_WEIGHT = 256;
    private static final int POINTS_PER_WEIGHT = 16;

    private Haproxy() {}

    /** The hash functions of {@code hash-type}. */
    public enum Hash {
        /** The default. */
        SDBM,
        /** Bernstein's hash. */
        DJB2,
        /** HAProxy's own function. */
        WT6,
        /** CRC-32. */
        CRC32;

        /** Returns the hash of a key. */
        public int of(byte[] key) {
            return switch (this) {
                case SDBM -> (int) HashFunction.SDBM.of(key);
                case DJB2 -> (int) HashFunction.DJB2.of(key);
                case WT6 -> wt6(key);
                case CRC32 -> (int) HashFunction.CRC32.of(key);
            };
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Creates the placement of {@code hash-type consistent} with its default function, which is sdbm with avalanche. */
    public static Placement consistent(ServerList servers) {
        return consistent(servers, key -> avalanche(Hash.SDBM.of(key)));
    }

    /** Creates the placement of {@code hash-type consistent}. */
    public static Placement consistent(ServerList servers, ToIntFunction<byte[]> function) {
        return new Consistent(servers, function);
    }

    /** Creates the placement of {@code hash-type map-based}. */
    public static Placement mapBased(ServerList servers, ToIntFunction<byte[]> function) {
        return new MapBased(servers, function);
    }

    /** Returns the bytes that are hashed for a key. */
    static byte[] hashed(byte[] key) {
        return Arrays.equals(key, EMPTY_VALUE_BYTES) ? new byte[0] : key;
    }

    /** Applies the {@code avalanche} modifier: Jenkins's six-shift integer hash, multiplied by a prime. */
    public static int avalanche(int hash) {
        int mixed = hash + 0x7ED55D16 + (hash << 12);
        mixed = mixed ^ 0xC761C23C ^ (mixed >>> 19);
        mixed = mixed + 0x165667B1 + (mixed << 5);
        mixed = (mixed + 0xD3A2646C) ^ (mixed << 9);
        mixed = mixed + 0xFD7046C5 + (mixed << 3);
        mixed = mixed ^ 0xB55A4F09 ^ (mixed >>> 16);
        return mixed * 0xC0000001;
    }

    /** Returns the hash of {@code balance source} for an IP address in text form: the XOR of its 32-bit words. */
    public static int source(byte[] key) {
        ByteBuffer address = ByteBuffer.wrap(IpAddress.bytes(key));
        int hash = 0;
        while (address.hasRemaining()) {
            hash ^= address.getInt();
        }
        return hash;
    }

    /**
     * Returns the part of a URI that {@code balance uri} hashes.
     *
     * @param whole whether the query string is included
     * @param length the maximum number of bytes, or 0 for no limit
     * @param depth the maximum number of directories, or 0 for no limit
     */
    public static byte[] uriPart(byte[] uri, boolean whole, int length, int depth) {
        int limit = length == 0 ? uri.length : Math.min(length, uri.length);
        int slashes = 0;
        int end = 0;
        for (; end < limit; end++) {
            slashes += uri[end] == '/' ? 1 : 0;
            if ((depth > 0 && slashes > depth) || (uri[end] == '?' && !whole)) {
                break;
            }
        }
        return end == uri.length ? uri : Arrays.copyOf(uri, end);
    }

    private static int wt6(byte[] key) {
        int left = 0xA53C965A;
        int right = 0x5CA6953A;
        int steps = 6 | 18 << 11;
        for (byte next : key) {
            int mixed = ~(left ^ (next & 0xFF));
            left = Integer.rotateLeft(~(right + (next & 0xFF)), steps & 0x1F);
            right = Integer.rotateLeft(mixed, steps >>> 11);
            steps = ((left >>> 16) ^ right) & 0xFFFF;
        }
        return left ^ right;
    }

    private abstract static class Backend extends Balancer {
        final ToIntFunction<byte[]> function;

        Backend(ServerList servers, ToIntFunction<byte[]> function) {
            super(servers);
            this.function = function;
            for (Member member : members()) {
                if (member.weight() > MAX_WEIGHT) {
                    throw new IllegalArgumentException("HAProxy allows weights up to " + MAX_WEIGHT + ", but "
                            + member.name() + " has weight " + (int) member.weight());
                }
            }
        }

        @Override
        public final long hash(byte[] key) {
            return Integer.toUnsignedLong(function.applyAsInt(key));
        }
    }

    static final class Consistent extends Backend {
        private final Circle circle;

        Consistent(ServerList servers, ToIntFunction<byte[]> function) {
            super(servers, function);
            Circle.checkOwners(servers.size());
            long[] points = new long[ServerList.checkEntries(members().weight() * POINTS_PER_WEIGHT)];
            int[] ids = ids(servers);
            int size = 0;
            for (int position : servers.up()) {
                for (int i = 0; i < servers.get(position).weight() * POINTS_PER_WEIGHT; i++) {
                    points[size++] = point(avalanche(ids[position] * MAX_WEIGHT * POINTS_PER_WEIGHT + i), position);
                }
            }
            circle = Circle.of(points);
        }

        /** Numbers the servers. Each server advances the counter, and automatic IDs skip the IDs that are set. */
        private static int[] ids(ServerList servers) {
            int[] ids = new int[servers.size()];
            Arrays.setAll(ids, position -> servers.get(position).id());
            Set<Integer> taken = new TreeSet<>(Arrays.stream(ids).boxed().toList());
            int next = 1;
            for (int position = 0; position < ids.length; position++, next++) {
                if (ids[position] == 0) {
                    while (taken.contains(next)) {
                        next++;
                    }
                    ids[position] = next;
                }
            }
            return ids;
        }

        @Override
        int select(long hash) {
            return circle.owner(nearest(hash));
        }

        /** Returns the first accepted owner from the nearest point onwards. */
        Optional<Member> walk(long hash, Predicate<Member> accepted) {
            int start = nearest(hash);
            return IntStream.range(start, start + circle.size())
                    .mapToObj(place -> members().get(servers.member(circle.owner(place % circle.size()))))
                    .filter(accepted)
                    .findFirst();
        }

        /** Returns the fraction of the ring that lies halfway between a point and the next. */
        private double borderAfter(int place) {
            boolean isLast = place + 1 == circle.size();
            double next =
                    isLast ? 1 + HashSpace.fraction(circle.point(0)) : HashSpace.fraction(circle.point(place + 1));
            return (HashSpace.fraction(circle.point(place)) + next) / 2 % 1;
        }

        /** Returns the index of the nearest point in either direction. */
        private int nearest(long hash) {
            int after = circle.placeAt(hash << Integer.SIZE);
            int before = (after == 0 ? circle.size() : after) - 1;
            int back = (int) (hash - (circle.point(before) >>> Integer.SIZE));
            int forward = (int) ((circle.point(after) >>> Integer.SIZE) - hash);
            return Integer.compareUnsigned(back, forward) <= 0 ? before : after;
        }

        @Override
        public HashSpace space() {
            return HashSpace.ofRing(
                    IntStream.range(0, circle.size())
                            .mapToDouble(this::borderAfter)
                            .sorted(),
                    Integer.SIZE);
        }

        @Override
        public List<TableEntry> table() {
            return points(circle);
        }

        @Override
        Placement rebuild(ServerList next) {
            return new Consistent(next, function);
        }
    }

    static final class MapBased extends Backend {
        private final int[] slots;

        MapBased(ServerList servers, ToIntFunction<byte[]> function) {
            super(servers, function);
            BigInteger divisor = BigInteger.ZERO;
            for (int position = 0; position < servers.size(); position++) {
                divisor = divisor.gcd(BigInteger.valueOf(servers.get(position).weight()));
            }
            int unit = divisor.intValue();
            int[] up = servers.up();
            int[] weights =
                    Arrays.stream(up).map(i -> servers.get(i).weight() / unit).toArray();
            int total = ServerList.checkEntries(members().weight() / unit);
            slots = new int[total];
            // Weighted round robin. Scores are compared in multiples of the total, and the first server wins a tie.
            int[] scores = new int[up.length];
            for (int slot = 0; slot < total; slot++) {
                int best = 0;
                for (int i = 0; i < up.length; i++) {
                    scores[i] += weights[i];
                    best = (scores[i] + total) / total > (scores[best] + total) / total ? i : best;
                }
                scores[best] -= total;
                slots[slot] = up[best];
            }
        }

        @Override
        int select(long hash) {
            return slots[Integer.remainderUnsigned((int) hash, slots.length)];
        }

        @Override
        public HashSpace space() {
            return HashSpace.ofTable(slots.length, false);
        }

        @Override
        public List<TableEntry> table() {
            return slots(slots);
        }

        @Override
        Placement rebuild(ServerList next) {
            return new MapBased(next, function);
        }
    }
}
