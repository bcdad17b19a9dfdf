package dev.orrery.algorithms.hashing;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The hashing methods of an nginx upstream. A member's name is its address exactly as the {@code server} directive spells it.
 *
 * <p>If a key hits more than 20 servers that are down in a row, nginx falls back to round robin. This class picks a fixed server.
 *
 * <p>Source: nginx, {@code ngx_http_upstream_hash_module} and {@code ngx_http_upstream_ip_hash_module}.
 */
public final class Nginx {
    private static final int POINTS_PER_WEIGHT = 160;
    private static final int MAX_RETRIES = 20;
    private static final int IP_PRIME = 6271;
    private static final String UNIX = "unix:";

    private Nginx() {}

    /** Creates the placement of {@code hash KEY consistent}. The lines of a repeated server have the same points. */
    public static Placement consistent(ServerList servers) {
        return new Consistent(servers.distinct());
    }

    /** Creates the placement of {@code hash KEY}. */
    public static Placement plain(ServerList servers) {
        return new Modular(servers, false);
    }

    /** Creates the placement of {@code ip_hash}. Keys are IP addresses in text form. */
    public static Placement ipHash(ServerList servers) {
        return new Modular(servers, true);
    }

    /** Returns a placement that converts each key before hashing it, as for {@code $binary_remote_addr}. */
    public static Placement converting(Placement placement, UnaryOperator<byte[]> conversion) {
        return Rehashed.of(placement, key -> placement.hash(conversion.apply(key)));
    }

    private static final class Consistent extends Balancer {
        private final Circle circle;

        Consistent(ServerList servers) {
            super(servers);
            Circle.checkOwners(servers.size());
            long[] points = new long[ServerList.checkEntries(members().weight() * POINTS_PER_WEIGHT)];
            int size = 0;
            for (int position : servers.up()) {
                byte[] address = hostAndPort(servers.get(position).name()).getBytes(StandardCharsets.UTF_8);
                ByteBuffer input = ByteBuffer.allocate(address.length + Integer.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .put(address);
                for (int i = 0; i < servers.get(position).weight() * POINTS_PER_WEIGHT; i++) {
                    // Each point is the checksum of the address and the previous point.
                    long hash = HashFunction.CRC32.of(input.array());
                    input.putInt(address.length, (int) hash);
                    points[size++] = point(hash, position);
                }
            }
            circle = Circle.of(points);
        }

        /** Returns the host and the port, separated by a zero byte. The port is empty unless the address has one. */
        private static String hostAndPort(String address) {
            if (address.regionMatches(true, 0, UNIX, 0, UNIX.length())) {
                return address.substring(UNIX.length()) + '\0';
            }
            return address.matches(".*:\\d*") ? address.replaceFirst(":(\\d*)$", "\0$1") : address + '\0';
        }

        @Override
        public long hash(byte[] key) {
            return HashFunction.CRC32.of(key);
        }

        @Override
        int select(long hash) {
            return circle.ownerAt(hash << Integer.SIZE);
        }

        @Override
        public HashSpace space() {
            return HashSpace.ofRing(circle, Integer.SIZE);
        }

        @Override
        public List<TableEntry> table() {
            return points(circle);
        }

        @Override
        Placement rebuild(ServerList next) {
            return new Consistent(next);
        }
    }

    /**
     * The hash modulo the total weight. If that server is down, nginx hashes the key again. To make this possible without the key,
     * the upper half of a hash holds what the next rounds need.
     */
    private static final class Modular extends Balancer {
        private final boolean byAddress;
        private final int[] slots;
        private final int[] up;

        Modular(ServerList servers, boolean byAddress) {
            super(servers);
            this.byAddress = byAddress;
            slots = servers.byWeight(IntStream.range(0, servers.size()).toArray());
            up = servers.up();
        }

        @Override
        public long hash(byte[] key) {
            if (!byAddress) {
                return (long) key.length << Integer.SIZE | HashFunction.CRC32.of(key);
            }
            // One round maps h to h * factor + sum. Only the first three bytes of an IPv4 address count.
            byte[] address = IpAddress.bytes(key);
            long factor = 1;
            long sum = 0;
            for (int i = 0; i < (address.length == Integer.BYTES ? 3 : address.length); i++) {
                factor = factor * 113 % IP_PRIME;
                sum = (sum * 113 + (address[i] & 0xFF)) % IP_PRIME;
            }
            return factor << Integer.SIZE | sum;
        }

        @Override
        int select(long hash) {
            long low = hash & 0xFFFF_FFFFL;
            int high = (char) (hash >>> Integer.SIZE);
            long value = byAddress ? 89 : 0;
            for (int round = 0; round <= MAX_RETRIES; round++) {
                value = byAddress
                        ? (value * high + low) % IP_PRIME
                        : value + ((withPrefix(round, low, high) >> 16) & 0x7FFF);
                int position = slots[(int) (value % slots.length)];
                if (servers.member(position) >= 0) {
                    return position;
                }
            }
            return up[(int) (low % up.length)];
        }

        /** Returns the CRC of the round's number followed by the key. A CRC is linear, so the key's CRC and length suffice. */
        private static long withPrefix(int round, long crc, int length) {
            if (round == 0) {
                return crc;
            }
            byte[] prefixed = (round + "\0".repeat(length)).getBytes(StandardCharsets.US_ASCII);
            return crc ^ HashFunction.CRC32.of(prefixed) ^ HashFunction.CRC32.of(new byte[length]);
        }

        @Override
        public List<TableEntry> table() {
            return slots(slots);
        }

        @Override
        Placement rebuild(ServerList next) {
            return new Modular(next, byAddress);
        }
    }
}
