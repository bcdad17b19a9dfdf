package dev.orrery.algorithms.lock.raft;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.statemachine.StateMachine;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of one lock: the queue of sessions, of which the first owns the lock, and the owner's fencing token. A semaphore
 * has several owners.
 *
 * <table>
 * <caption>Its operations; the key is the session, a Long</caption>
 * <tr><th>f<th>argument<th>answer
 * <tr><td>enqueue<td>the number of the acquisition<td>the fencing token if the session owns the lock, 0 while it waits
 * <tr><td>try<td>the number of the acquisition<td>the same, but the session is not queued
 * <tr><td>leave<td>the number of the acquisition<td>null; the session releases the lock or leaves the queue, also for earlier acquisitions
 * <tr><td>alive<td>the number of the acquisition<td>the fencing token if the session owns the lock, else 0
 * <tr><td>tick<td>the nanoseconds that a leader has led since its last tick<td>null
 * </table>
 */
public final class LockTable implements StateMachine {
    static final String ENQUEUE = "enqueue";
    static final String TRY = "try";
    static final String LEAVE = "leave";
    static final String ALIVE = "alive";
    static final String TICK = "tick";

    private static final long WAITS = 0;

    /** The queue by session, owners first. */
    private final Map<Long, Place> queue = new LinkedHashMap<>();

    private final long sessionTimeout;
    private final int permits;
    private final long delay;
    private long now;
    /** The table's time before which the lock is not granted. */
    private long restsUntil;

    private long fence;

    /**
     * A place in the queue.
     *
     * @param acquisition the number of the session's acquisition
     * @param heard the table's time at the session's last command, in nanoseconds
     * @param fence the session's fencing token if it owns the lock, else {@link #WAITS}
     */
    private record Place(long acquisition, long heard, long fence) {
        Place renewedAt(long at) {
            return new Place(acquisition, at, fence);
        }
    }

    /**
     * Creates a free lock.
     *
     * @param sessionTimeout the time without a command after which a session expires, in nanoseconds of the table's time
     * @param permits the maximum number of owners, at least 1; with more than 1 it is a semaphore
     * @param delay the time for which the lock rests after the session of an owner has expired, in nanoseconds of the table's time
     */
    public LockTable(long sessionTimeout, int permits, long delay) {
        this.sessionTimeout = sessionTimeout;
        this.permits = permits;
        this.delay = delay;
    }

    @Override
    public @Nullable Object apply(String f, @Nullable Object key, @Nullable Object value) {
        if (!(key instanceof Long session) || !(value instanceof Long number)) {
            return null;
        }
        return switch (f) {
            case ENQUEUE -> enqueue(session, number, true);
            case TRY -> enqueue(session, number, false);
            case ALIVE -> alive(session, number);
            case LEAVE -> leave(session, number);
            case TICK -> tick(number);
            default -> null;
        };
    }

    private Long enqueue(Long session, long acquisition, boolean waits) {
        Place known = queue.get(session);
        if (known != null && known.acquisition() != acquisition) {
            // The client has given up its earlier acquisition.
            drop(session);
            known = null;
        }
        if (known == null) {
            if (!waits && queue.size() >= grantable()) {
                return WAITS;
            }
            queue.put(session, new Place(acquisition, now, WAITS));
            grant();
        }
        return alive(session, acquisition);
    }

    private Long alive(Long session, long acquisition) {
        Place known = queue.get(session);
        if (known == null || known.acquisition() != acquisition) {
            return WAITS;
        }
        queue.put(session, known.renewedAt(now));
        return known.fence();
    }

    private @Nullable Object leave(Long session, long acquisition) {
        Place known = queue.get(session);
        if (known != null && known.acquisition() <= acquisition) {
            drop(session);
        }
        return null;
    }

    private @Nullable Object tick(long elapsed) {
        now += Math.max(0, elapsed);
        for (Long session : queue.keySet().toArray(new Long[0])) {
            Place place = queue.get(session);
            if (place != null && now - place.heard() > sessionTimeout) {
                restsUntil = place.fence() == WAITS ? restsUntil : now + delay;
                queue.remove(session);
            }
        }
        grant();
        return null;
    }

    private void drop(Long session) {
        queue.remove(session);
        grant();
    }

    /** Returns the number of places at the head of the queue that may be granted the lock now. */
    private int grantable() {
        return now < restsUntil ? 0 : permits;
    }

    /** Grants the lock to the first sessions in the queue. */
    private void grant() {
        int free = grantable();
        for (Map.Entry<Long, Place> each : queue.entrySet()) {
            if (free-- == 0) {
                return;
            }
            Place place = each.getValue();
            if (place.fence() == WAITS) {
                each.setValue(new Place(place.acquisition(), place.heard(), ++fence));
            }
        }
    }

    /** {@code time 8 | rests until 8 | fence 8 | count 4 | session 8, acquisition 8, heard 8, fence 8 | ...}, the owners first. */
    @Override
    public byte[] snapshot() {
        ByteWriter out = new ByteWriter();
        out.putLong(now);
        out.putLong(restsUntil);
        out.putLong(fence);
        out.putMap(queue, out::putLong, place -> {
            out.putLong(place.acquisition());
            out.putLong(place.heard());
            out.putLong(place.fence());
        });
        return out.toByteArray();
    }

    @Override
    public void restore(byte[] snapshot) {
        queue.clear();
        ByteReader.readAll(snapshot, in -> {
            now = in.getLong();
            restsUntil = in.getLong();
            fence = in.getLong();
            in.forEach(() -> queue.put(in.getLong(), new Place(in.getLong(), in.getLong(), in.getLong())));
        });
    }
}
