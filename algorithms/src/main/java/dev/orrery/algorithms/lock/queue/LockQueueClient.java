package dev.orrery.algorithms.lock.queue;

import dev.orrery.algorithms.lock.Deadline;
import dev.orrery.algorithms.lock.LeaseTimer;
import dev.orrery.algorithms.lock.LockClient;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.AcquireLock;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.KeepAlive;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.KeptAlive;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.LockBusy;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.LockGranted;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.LockReleased;
import dev.orrery.algorithms.lock.queue.LockQueueMessage.ReleaseLock;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.TreeMap;

/** A client of a {@link LockQueue}. It repeats requests until they are answered, and sends keep-alives while it waits and holds. */
public final class LockQueueClient extends LockClient {
    private final Host host;
    private final NodeId server;
    private final Lease lease;
    private final long retryNanos;
    private final Timer keepAliveTimer;
    private final Deadline deadline;
    private final LeaseTimer leaseTimer;
    /** By number, the times at which unacknowledged keep-alives were sent, in nanoseconds. */
    private final TreeMap<Long, Long> keepAlives = new TreeMap<>();

    private Phase phase = Phase.IDLE;
    private long request;
    private boolean waits;
    /** The number of the latest keep-alive. */
    private long lastKeepAlive;

    private long fence;
    /** The latest request. */
    private Attempt pending = Deadline.NONE;
    /** The number of the keep-alive that requested the latest extension. */
    private long extension;

    private enum Phase {
        IDLE,
        ACQUIRING,
        HELD,
        RELEASING
    }

    /**
     * Creates a client.
     *
     * @param server the server with the queue
     * @param retryNanos the time after which a request is repeated, more than 0
     */
    public LockQueueClient(Host host, NodeId server, Lease lease, long retryNanos) {
        this.host = host;
        this.server = server;
        this.lease = lease;
        this.retryNanos = Math.min(retryNanos, lease.keepAliveInterval());
        keepAliveTimer = host.timer("sign-of-life", this::sendKeepAlive);
        deadline = new Deadline(host);
        leaseTimer = new LeaseTimer(host, this::giveUp);
    }

    @Override
    protected void expire() {
        leaseTimer.expire();
    }

    @Override
    protected void request(boolean waits, long timeoutNanos, Attempt attempt) {
        phase = Phase.ACQUIRING;
        request = host.random().next();
        this.waits = waits;
        keepAlives.clear();
        pending = deadline.begin(timeoutNanos, attempt, late -> {
            giveUp();
            late.failed("the lock did not come in time");
        });
        sendKeepAlive();
    }

    private void sendKeepAlive() {
        switch (phase) {
            case ACQUIRING -> {
                host.send(server, new AcquireLock(request, nextKeepAlive(), waits));
                keepAliveTimer.set(retryNanos);
            }
            case HELD -> {
                host.send(server, new KeepAlive(request, nextKeepAlive()));
                keepAliveTimer.set(lease.keepAliveInterval());
            }
            case RELEASING -> {
                host.send(server, new ReleaseLock(request));
                keepAliveTimer.set(retryNanos);
            }
            case IDLE -> {}
        }
    }

    private long nextKeepAlive() {
        lastKeepAlive++;
        keepAlives.put(lastKeepAlive, host.clock().monotonic());
        return lastKeepAlive;
    }

    /** Extends the lease after an acknowledged keep-alive, counted from when it was sent. */
    private void acknowledged(long number) {
        Long sentAt = keepAlives.get(number);
        if (sentAt != null) {
            leaseTimer.extendTo(sentAt + lease.validity());
            keepAlives.headMap(number, true).clear();
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (!(message instanceof LockQueueMessage known)) {
            return;
        }
        switch (known) {
            case LockGranted granted -> granted(granted);
            case LockBusy busy
            when busy.request() == request && phase == Phase.ACQUIRING -> {
                become(Phase.IDLE);
                pending.failed("another client holds the lock");
            }
            case KeptAlive kept when kept.request() == request && phase == Phase.HELD -> keptAlive(kept);
            case LockReleased released
            when released.request() == request && phase == Phase.RELEASING -> {
                become(Phase.IDLE);
                pending.succeeded(fence);
            }
            case LockBusy _, KeptAlive _, LockReleased _, AcquireLock _, KeepAlive _, ReleaseLock _ -> {}
        }
    }

    private void granted(LockGranted granted) {
        if (granted.request() != request || phase == Phase.IDLE) {
            host.send(server, new ReleaseLock(granted.request()));
            return;
        }
        if (phase != Phase.ACQUIRING) {
            return;
        }
        acknowledged(granted.pulse());
        fence = granted.fence();
        become(Phase.HELD);
        if (isHeld()) {
            keepAliveTimer.set(lease.keepAliveInterval());
            pending.succeeded(fence);
        } else {
            leaseTimer.stop();
            giveUp();
            pending.failed("the lease was over when the lock came");
        }
    }

    private void keptAlive(KeptAlive kept) {
        Attempt extended = pending;
        if (kept.held()) {
            acknowledged(kept.pulse());
        } else {
            leaseTimer.expire();
        }
        if (!isHeld()) {
            extended.failed("the lock is not held any more");
        } else if (kept.pulse() >= extension) {
            extended.succeeded(fence);
        }
    }

    /** Gives up the lock. If this message is lost, the server finds out when the lease expires. */
    private void giveUp() {
        become(Phase.IDLE);
        host.send(server, new ReleaseLock(request));
    }

    private void become(Phase next) {
        phase = next;
        keepAliveTimer.cancel();
    }

    @Override
    protected void extendHeld(long timeoutNanos, Attempt attempt) {
        pending = deadline.begin(timeoutNanos, attempt);
        sendKeepAlive();
        extension = lastKeepAlive;
    }

    @Override
    protected void releaseHeld(long timeoutNanos, Attempt attempt) {
        phase = Phase.RELEASING;
        leaseTimer.stop();
        pending = deadline.begin(timeoutNanos, attempt, late -> {
            become(Phase.IDLE);
            late.unknown("no server answered in time");
        });
        sendKeepAlive();
    }

    @Override
    public void whenLost(Runnable listener) {
        leaseTimer.whenExpired(listener);
    }

    @Override
    public boolean isHeld() {
        return phase == Phase.HELD && leaseTimer.isValid();
    }

    @Override
    protected long lastFence() {
        return fence;
    }
}
