package dev.orrery.algorithms.hashing;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A twemproxy (nutcracker) pool. A member's name is its server name if it has one, and otherwise {@code host:port} or a socket path.
 *
 * <p>Source: twemproxy 0.5.0, {@code nc_ketama.c}, {@code nc_modula.c} and {@code nc_conf.c}.
 */
public final class Twemproxy extends Balancer {
    private static final int POINTS_PER_SERVER = 160;

    /**
     * The settings of a pool.
     *
     * @param modula whether the distribution is {@code modula} instead of {@code ketama}
     * @param hashTag the two ASCII characters around the part of a key that is hashed, or an empty string
     * @param ejects the value of {@code auto_eject_hosts}
     */
    public record Pool(boolean modula, TwemproxyHash hash, String hashTag, boolean ejects) {
        /** The defaults of twemproxy. */
        public static final Pool DEFAULT = new Pool(false, TwemproxyHash.FNV1A_64, "", false);
    }

    private final Pool pool;

    /** The positions of the servers in twemproxy's order. With modula, each is repeated by its weight. */
    private final int[] order;

    private final @Nullable Circle circle;

    private Twemproxy(ServerList servers, Pool pool) {
        super(servers);
        this.pool = pool;
        // twemproxy sorts its servers by the length of their labels first.
        int[] sorted = Arrays.stream(servers.up())
                .boxed()
                .sorted(Comparator.comparing(
                        position -> label(servers.get(position)),
                        Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())))
                .mapToInt(Integer::intValue)
                .toArray();
        order = pool.modula() ? servers.byWeight(sorted) : sorted;
        circle = pool.modula() ? null : ketama(servers, sorted);
    }

    /** Creates the placement of a pool. */
    public static Twemproxy of(ServerList servers, Pool pool) {
        return new Twemproxy(servers, pool);
    }

    /** Returns the string that identifies a server. Port 11211 is omitted, and a socket path ends with a colon. */
    private static String label(Server server) {
        if (server.named()) {
            return server.name();
        }
        return server.name().startsWith("/") ? server.name() + ":" : KetamaClient.LIBMEMCACHED.label(server.name());
    }

    private static Circle ketama(ServerList servers, int... sorted) {
        ServerList.checkEntries((double) sorted.length * POINTS_PER_SERVER);
        float total = (float) servers.members().weight();
        LongStream.Builder points = LongStream.builder();
        for (int owner = 0; owner < sorted.length; owner++) {
            Server server = servers.get(sorted[owner]);
            int digests = (int) (server.weight() / total * POINTS_PER_SERVER / 4 * sorted.length);
            for (long point : Ketama.points(label(server), digests)) {
                points.add(Circle.point(point, owner));
            }
        }
        return Circle.of(points.build().toArray());
    }

    @Override
    public long hash(byte[] key) {
        String tag = pool.hashTag();
        byte[] hashed = tag.isEmpty() ? key : RedisSlots.tagged(key, tag.charAt(0), tag.charAt(1));
        return hashed.length == 0 ? 0 : Integer.toUnsignedLong(pool.hash().of(hashed));
    }

    @Override
    int select(long hash) {
        return order[
                circle == null
                        ? Integer.remainderUnsigned((int) hash, order.length)
                        : circle.ownerAt(hash << Integer.SIZE)];
    }

    @Override
    int position(int owner) {
        return order[owner];
    }

    @Override
    public HashSpace space() {
        return circle == null ? HashSpace.ofTable(order.length, false) : HashSpace.ofRing(circle, Integer.SIZE);
    }

    @Override
    public List<TableEntry> table() {
        return circle == null ? slots(order) : points(circle);
    }

    @Override
    public Placement failing(Collection<String> names) {
        if (!pool.ejects()) {
            throw new IllegalArgumentException(
                    "twemproxy returns errors for the keys of a failed server, unless its pool has auto_eject_hosts: true");
        }
        return super.failing(names);
    }

    @Override
    Placement rebuild(ServerList next) {
        return new Twemproxy(next, pool);
    }
}
