package dev.orrery.algorithms.hashing;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * Ketama: the hash ring of memcached clients, with the same points as a {@link KetamaClient}. Most clients use MD5, and 160
 * points for a server of average weight.
 *
 * <p>The number of points of a server depends on all weights and on the number of servers, and is computed in single precision.
 * So with unequal weights, a server that joins or leaves also moves keys between others.
 *
 * <p>Source: Jones, <i>libketama</i>, Last.fm 2007, {@code ketama_create_continuum} and {@code ketama_get_server}.
 */
public final class Ketama extends CirclePlacement {
    /** A digest that is never used but only cloned, which is faster than looking up the provider for each key. */
    private static final MessageDigest MD5 = findMd5();

    private static final int POINTS_PER_DIGEST = 4;

    private final KetamaClient client;
    private final ToLongFunction<byte[]> function;

    private Ketama(Members members, KetamaClient client, ToLongFunction<byte[]> function, Circle circle) {
        super(members, circle);
        this.client = client;
        this.function = function;
    }

    /** Creates the ring of {@link KetamaClient#LIBKETAMA}. */
    public static Ketama of(Members members) {
        return of(members, KetamaClient.LIBKETAMA);
    }

    /**
     * Creates the ring of a client.
     *
     * @param members with the names that the client uses, such as {@code 10.0.1.1:11211}; the weight is the memory
     * @throws IllegalArgumentException if the weights are too large or too small for single precision, or differ for a
     *     client without weights, or if there are more than 2<sup>20</sup> members
     */
    public static Ketama of(Members members, KetamaClient client) {
        boolean isUnweighted = client == KetamaClient.LIBMEMCACHED_UNWEIGHTED;
        return of(members, client, isUnweighted ? TwemproxyHash.ONE_AT_A_TIME::of : HashFunction.MD5::of);
    }

    /** Creates a ring whose keys have the lower 32 bits of a hash. Without weights, libmemcached uses it for the points too. */
    static Ketama of(Members members, KetamaClient client, ToLongFunction<byte[]> function) {
        Circle.checkOwners(members.size());
        boolean isUnweighted = client == KetamaClient.LIBMEMCACHED_UNWEIGHTED;
        if (isUnweighted) {
            members.requireEqualWeights(client.toString());
        }
        double total = members.weight();
        LongStream.Builder points = LongStream.builder();
        int size = 0;
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            int digests = client.digests(member.weight(), total, members.size());
            String label = client.label(member.name());
            for (long point : isUnweighted ? hashes(label, digests, function) : points(label, digests)) {
                points.add(Circle.point(point, i));
                size++;
            }
        }
        if (size == 0) {
            throw new IllegalArgumentException("the sum of the weights, " + total
                    + ", is out of range: ketama computes in single precision, so no node would have a point");
        }
        return new Ketama(members, client, function, Circle.of(points.build().toArray()));
    }

    private static long[] hashes(String label, int count, ToLongFunction<byte[]> function) {
        return LongStream.range(0, count)
                .map(i -> function.applyAsLong((label + "-" + i).getBytes(StandardCharsets.UTF_8)) << Integer.SIZE)
                .toArray();
    }

    static long[] points(String label, int digests) {
        MessageDigest md5 = newMd5();
        long[] points = new long[digests * POINTS_PER_DIGEST];
        for (int i = 0; i < digests; i++) {
            byte[] digest = md5.digest((label + "-" + i).getBytes(StandardCharsets.UTF_8));
            for (int part = 0; part < POINTS_PER_DIGEST; part++) {
                points[i * POINTS_PER_DIGEST + part] = number(digest, part);
            }
        }
        return points;
    }

    /** Returns four bytes of a digest, in little-endian order, as the upper half of a hash. */
    private static long number(byte[] digest, int part) {
        int number = ByteBuffer.wrap(digest).order(ByteOrder.LITTLE_ENDIAN).getInt(part * Integer.BYTES);
        return (long) number << Integer.SIZE;
    }

    /** Returns the first four bytes of a key's MD5 in the upper half. */
    static long md5(byte[] key) {
        return number(newMd5().digest(key), 0);
    }

    private static MessageDigest newMd5() {
        try {
            return (MessageDigest) MD5.clone();
        } catch (CloneNotSupportedException otherProvider) {
            return findMd5();
        }
    }

    private static MessageDigest findMd5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has MD5", impossible);
        }
    }

    /** Returns the key's hash in the upper half, since points have 32 bits. */
    @Override
    public long hash(byte[] key) {
        return function.applyAsLong(key) << Integer.SIZE;
    }

    @Override
    public Ketama with(Members next) {
        return of(next, client, function);
    }

    /** The points as 32-bit numbers, in ascending order. */
    @Override
    public List<TableEntry> table() {
        return circle().table(members(), point -> Long.toString(point >>> Integer.SIZE));
    }
}
