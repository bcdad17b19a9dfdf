package dev.orrery.algorithms.hashing;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Ketama: the hash ring of memcached clients, with the same points as a {@link KetamaClient}. It uses MD5, and 160 points for a
 * server of average weight.
 *
 * <p>The number of points of a server depends on all weights and on the number of servers, and is computed in single precision.
 * So with unequal weights, a server that joins or leaves also moves keys between others.
 *
 * <p>Source: Jones, <i>libketama</i>, Last.fm 2007, {@code ketama_create_continuum} and {@code ketama_get_server}.
 */
public final class Ketama extends CirclePlacement {
    /** A digest that is never used but only cloned, which is faster than looking up the provider for each key. */
    private static final MessageDigest MD5 = findMd5();

    private final KetamaClient client;

    private Ketama(Members members, KetamaClient client, Circle circle) {
        super(members, circle);
        this.client = client;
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
        Circle.checkOwners(members.size());
        if (client == KetamaClient.LIBMEMCACHED_UNWEIGHTED) {
            members.requireEqualWeights(client.toString());
        }
        double total = members.weight();
        LongStream.Builder points = LongStream.builder();
        int size = 0;
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            int digests = client.digests(member.weight(), total, members.size());
            for (long point : points(client.label(member.name()), digests, client.pointsOfDigest())) {
                points.add(Circle.point(point, i));
                size++;
            }
        }
        if (size == 0) {
            throw new IllegalArgumentException("the sum of the weights, " + total
                    + ", is out of range: ketama computes in single precision, so no node would have a point");
        }
        return new Ketama(members, client, Circle.of(points.build().toArray()));
    }

    static long[] points(String label, int digests, int pointsOfDigest) {
        MessageDigest md5 = newMd5();
        long[] points = new long[digests * pointsOfDigest];
        for (int i = 0; i < digests; i++) {
            byte[] digest = md5.digest((label + "-" + i).getBytes(StandardCharsets.UTF_8));
            for (int part = 0; part < pointsOfDigest; part++) {
                points[i * pointsOfDigest + part] = number(digest, part);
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

    /** Returns the first four bytes of the key's MD5 in the upper half, since points have 32 bits. */
    @Override
    public long hash(byte[] key) {
        return md5(key);
    }

    @Override
    public Ketama with(Members next) {
        return of(next, client);
    }

    /** The points as 32-bit numbers, in ascending order. */
    @Override
    public List<TableEntry> table() {
        return circle().table(members(), point -> Long.toString(point >>> Integer.SIZE));
    }
}
