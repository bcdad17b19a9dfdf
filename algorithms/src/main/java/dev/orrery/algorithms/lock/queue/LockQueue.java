package dev.orrery.algorithms.lock.queue;

import dev.orrery.algorithms.lock.LeaseTimer;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.AcquireLock;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.KeepAlive;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.KeptAlive;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.LockBusy;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.LockGranted;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.LockReleased;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.ReleaseLock;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Inspectable;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.node.Timer;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A server's queue of clients that want a lock. The server acquires the lock for the first one, which holds it until it releases it or
 * its lease expires.
 */
public final class LockQueue implements Inspectable {
    private final Host host;
    private final Lease lease;
    private final Lock lock;
    private final Timer expiry;
    private final Map<Long, Ticket> tickets = new LinkedHashMap<>();

    /** By released request, the time until which its late copies are ignored. Each could block the lock for a whole lease. */
    private final Map<Long, Long> released = new LinkedHashMap<>();

    private boolean open;
    /** Whether the lock is being acquired or held. */
    private boolean busy;

    private @Nullable Ticket holder;
    private long fence;

    /** The source of the lock. It answers {@link #seek} with {@link LockQueue#entered}, at once or later. */
    public interface Lock {
        /** Acquires the lock for the first client. */
        void seek();

        /** Releases the lock. */
        void leave();
    }

    private static final class Ticket {
        private final NodeId client;
        private final long request;
        /** The number of the latest keep-alive. */
        private long lastKeepAlive;

        /** The end of the lease, in nanoseconds by the server's monotonic clock. */
        private long until;

        Ticket(NodeId client, long request) {
            this.client = client;
            this.request = request;
        }
    }

    /** Creates a queue; clients wait until it is {@link #open opened}. */
    public LockQueue(Host host, Lease lease, Lock lock) {
        this.host = host;
        this.lease = lease;
        this.lock = lock;
        expiry = host.timer("lease", this::expire);
    }

    /** Shows the holder and the waiting clients in the viewer. */
    public void describe(StatePanel panel) {
        Ticket held = holder;
        panel.show("holder", held == null ? null : held.client);
        panel.show("fence", held == null ? null : fence);
        List<NodeId> waiting = tickets.values().stream()
                .filter(ticket -> ticket != held)
                .map(ticket -> ticket.client)
                .toList();
        panel.show("line", waiting.isEmpty() ? null : waiting);
    }

    /** Starts to grant the lock. */
    public void open() {
        open = true;
        seek();
    }

    /** Handles a client's message. */
    public void receive(NodeId from, Message message) {
        if (!(message instanceof LockQueueMessage known)) {
            return;
        }
        switch (known) {
            case AcquireLock acquire -> acquire(from, acquire);
            case KeepAlive alive -> keepAlive(from, alive);
            case ReleaseLock release -> {
                host.send(from, new LockReleased(release.request()));
                release(release.request());
            }
            case LockGranted _, LockBusy _, KeptAlive _, LockReleased _ -> {}
        }
    }

    private void release(long request) {
        long now = host.clock().monotonic();
        Iterator<Long> oldest = released.values().iterator();
        while (oldest.hasNext() && oldest.next() <= now) {
            oldest.remove();
        }
        released.putIfAbsent(request, now + lease.nanos());
        drop(tickets.get(request));
    }

    private void acquire(NodeId from, AcquireLock acquire) {
        Ticket ticket = tickets.get(acquire.request());
        if (ticket == null) {
            if (released.containsKey(acquire.request())) {
                return;
            }
            if (!acquire.waits() && busy) {
                host.send(from, new LockBusy(acquire.request()));
                return;
            }
            ticket = new Ticket(from, acquire.request());
            tickets.put(ticket.request, ticket);
        }
        renew(ticket, acquire.pulse());
        if (ticket == holder) {
            grant(ticket);
        }
        seek();
    }

    private void keepAlive(NodeId from, KeepAlive alive) {
        Ticket ticket = tickets.get(alive.request());
        if (ticket != null) {
            renew(ticket, alive.pulse());
        }
        host.send(from, new KeptAlive(alive.request(), alive.pulse(), ticket != null && ticket == holder));
    }

    private void renew(Ticket ticket, long keepAlive) {
        if (keepAlive >= ticket.lastKeepAlive) {
            ticket.lastKeepAlive = keepAlive;
            ticket.until = host.clock().monotonic() + lease.nanos();
            if (!expiry.isSet()) {
                expiry.set(lease.nanos());
            }
        }
    }

    private void seek() {
        if (open && !busy && !tickets.isEmpty()) {
            busy = true;
            lock.seek();
        }
    }

    /**
     * Grants the lock to the first client, since the server has acquired it.
     *
     * @param token the fencing token, 0 for none
     */
    public void entered(long token) {
        Iterator<Ticket> first = tickets.values().iterator();
        if (!first.hasNext()) {
            leave();
            return;
        }
        fence = token;
        Ticket ticket = first.next();
        holder = ticket;
        grant(ticket);
    }

    private void grant(Ticket ticket) {
        host.send(ticket.client, new LockGranted(ticket.request, fence, ticket.lastKeepAlive));
    }

    private void drop(@Nullable Ticket ticket) {
        if (ticket == null) {
            return;
        }
        tickets.remove(ticket.request);
        if (ticket == holder) {
            holder = null;
            leave();
        }
    }

    private void leave() {
        busy = false;
        lock.leave();
        seek();
    }

    private void expire() {
        long now = host.clock().monotonic();
        long next = Long.MAX_VALUE;
        for (Ticket ticket : tickets.values().toArray(new Ticket[0])) {
            if (ticket.until <= now) {
                host.note("lease-expired");
                drop(ticket);
            } else {
                next = Math.min(next, ticket.until);
            }
        }
        if (next != Long.MAX_VALUE) {
            expiry.set(next - now);
        }
    }

    @Override
    public Map<String, Object> inspect() {
        return holder == null
                ? Collections.emptyMap()
                : Collections.singletonMap("leaseEnd", LeaseTimer.readable(holder.until));
    }
}
