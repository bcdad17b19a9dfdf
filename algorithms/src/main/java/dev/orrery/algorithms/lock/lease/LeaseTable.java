package dev.orrery.algorithms.lock.lease;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.statemachine.StateMachine;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The replicated part of etcd that a lock needs: leases, and keys that are deleted with their lease. The client whose key was created
 * first has the lock. The table has no clock: leases end when a {@link Lessor} revokes them.
 *
 * <table>
 * <caption>Its operations; the key is the lease, a Long</caption>
 * <tr><th>f<th>argument<th>answer
 * <tr><td>grant<td>the duration in nanoseconds<td>1
 * <tr><td>revoke<td>none<td>1; lease and key are deleted
 * <tr><td>put<td>the number of the acquisition<td>the creation revision of its key; negative if older keys exist, 0 if the lease
 *     does not exist
 * <tr><td>delete<td>the number of the acquisition<td>1; its key, or an earlier acquisition's key, is deleted
 * <tr><td>get<td>the number of the acquisition<td>the creation revision of its key, 0 if it does not exist
 * <tr><td>older<td>a revision<td>the number of keys created before it
 * <tr><td>alive<td>none<td>1 if the lease exists, else 0; the leader renews it
 * </table>
 */
final class LeaseTable implements StateMachine {
    static final String GRANT = "grant";
    static final String REVOKE = "revoke";
    static final String PUT = "put";
    static final String DELETE = "delete";
    static final String GET = "get";
    static final String OLDER = "older";
    static final String ALIVE = "alive";
    static final Long YES = 1L;
    static final Long NO = 0L;

    /** The duration of each lease, in nanoseconds. */
    private final Map<Long, Long> leases = new TreeMap<>();
    /** The keys by lease. */
    private final Map<Long, Key> keys = new TreeMap<>();

    private Predicate<Long> renewal = lease -> true;
    private long revision;

    /** A key, with the number of its client's acquisition and the revision that created it. */
    private record Key(long acquisition, long createRevision) {}

    /** The existing leases and their durations in nanoseconds. */
    Map<Long, Long> leases() {
        return leases;
    }

    /** Sets the action for keep-alives of existing leases, which returns false if the lease has expired. */
    void onKeepAlive(Predicate<Long> action) {
        renewal = action;
    }

    @Override
    public boolean isReadOnly(String f) {
        return f.equals(GET) || f.equals(OLDER) || f.equals(ALIVE);
    }

    @Override
    public @Nullable Object apply(String f, @Nullable Object key, @Nullable Object value) {
        if (!(key instanceof Long lease) || !(value instanceof Long number)) {
            return null;
        }
        return switch (f) {
            case GRANT -> {
                leases.put(lease, number);
                yield YES;
            }
            case REVOKE -> {
                leases.remove(lease);
                keys.remove(lease);
                yield YES;
            }
            case PUT -> put(lease, number);
            case DELETE -> {
                // A client stops retrying a deletion when it starts its next acquisition.
                Key known = keys.get(lease);
                if (known != null && known.acquisition() <= number) {
                    keys.remove(lease);
                }
                yield YES;
            }
            case GET -> created(lease, number);
            case OLDER -> older(number);
            case ALIVE -> leases.containsKey(lease) && renewal.test(lease) ? YES : NO;
            default -> null;
        };
    }

    private Long put(Long lease, long acquisition) {
        if (!leases.containsKey(lease)) {
            return NO;
        }
        if (created(lease, acquisition) == 0) {
            // The key of an earlier acquisition loses its place.
            keys.put(lease, new Key(acquisition, ++revision));
        }
        long created = created(lease, acquisition);
        return older(created) == 0 ? created : -created;
    }

    private long created(Long lease, long acquisition) {
        Key key = keys.get(lease);
        return key == null || key.acquisition() != acquisition ? 0 : key.createRevision();
    }

    private long older(long than) {
        return keys.values().stream().filter(key -> key.createRevision() < than).count();
    }

    /** {@code revision 8 | count 4 | lease 8, nanoseconds 8 | ... | count 4 | lease 8, acquisition 8, revision 8 | ...}. */
    @Override
    public byte[] snapshot() {
        ByteWriter out = new ByteWriter();
        out.putLong(revision);
        out.putMap(leases, out::putLong, out::putLong);
        out.putMap(keys, out::putLong, key -> {
            out.putLong(key.acquisition());
            out.putLong(key.createRevision());
        });
        return out.toByteArray();
    }

    @Override
    public void restore(byte[] snapshot) {
        leases.clear();
        keys.clear();
        ByteReader.readAll(snapshot, in -> {
            revision = in.getLong();
            in.forEach(() -> leases.put(in.getLong(), in.getLong()));
            in.forEach(() -> keys.put(in.getLong(), new Key(in.getLong(), in.getLong())));
        });
    }
}
