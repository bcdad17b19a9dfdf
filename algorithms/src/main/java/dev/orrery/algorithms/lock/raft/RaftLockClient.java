package dev.orrery.algorithms.lock.raft;

import dev.orrery.algorithms.lock.Deadline;
import dev.orrery.algorithms.lock.LeaseTimer;
import dev.orrery.algorithms.lock.LockClient;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.algorithms.lock.raft.CommandClient.Answered;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.function.LongConsumer;

/**
 * A client of the replicated lock. It polls while it waits in the queue, and sends keep-alives while it holds the lock. Its lease is
 * counted from when it sent the last answered command.
 */
final class RaftLockClient extends LockClient {
    private final CommandClient table;
    private final Lease lease;
    private final long pollNanos;
    private final int permits;
    private final Long session;
    private final Timer poll;
    private final Timer keepAliveTimer;
    private final Deadline deadline;
    private final LeaseTimer leaseTimer;
    private long acquisition;
    private long fence;
    private String command = LockTable.ENQUEUE;
    private Attempt pending = Deadline.NONE;

    RaftLockClient(Host host, CommandClient table, Lease lease, long pollNanos, int permits) {
        this.table = table;
        this.lease = lease;
        this.pollNanos = pollNanos;
        this.permits = permits;
        session = host.random().next();
        poll = host.timer("poll", this::sendRequest);
        keepAliveTimer = host.timer("sign-of-life", this::repeatKeepAlive);
        deadline = new Deadline(host);
        leaseTimer = new LeaseTimer(host, this::leave);
    }

    @Override
    protected void expire() {
        leaseTimer.expire();
    }

    @Override
    protected void request(boolean waits, long timeoutNanos, Attempt attempt) {
        acquisition = table.nextAcquisition();
        command = waits ? LockTable.ENQUEUE : LockTable.TRY;
        pending = deadline.begin(timeoutNanos, attempt, late -> {
            poll.cancel();
            leave();
            late.failed("the lock did not come in time");
        });
        sendRequest();
    }

    private void sendRequest() {
        long requested = acquisition;
        send(command, lease.keepAliveInterval(), (sentAt, answer) -> {
            if (!deadline.isPending() || requested != acquisition) {
                return;
            }
            if (answer > 0) {
                granted(sentAt, answer);
            } else if (answer == 0 && command.equals(LockTable.TRY)) {
                pending.failed("another client holds the lock");
            } else {
                poll.set(pollNanos);
            }
        });
    }

    private void granted(long sentAt, long token) {
        // The owners of a semaphore are not ordered, so they have no fencing tokens.
        fence = permits == 1 ? token : NO_FENCE;
        if (leaseTimer.extendTo(sentAt + lease.validity())) {
            keepAliveTimer.set(lease.keepAliveInterval());
            pending.succeeded(fence);
        } else {
            leaseTimer.stop();
            leave();
            pending.failed("the lease was over when the lock came");
        }
    }

    private void send(String f, long timeout, Answered then) {
        table.send(f, session, acquisition, timeout, then);
    }

    private void leave() {
        keepAliveTimer.cancel();
        send(LockTable.LEAVE, lease.keepAliveInterval(), (sentAt, answer) -> {});
    }

    private void repeatKeepAlive() {
        if (isHeld()) {
            keepAliveTimer.set(lease.keepAliveInterval());
            keepAlive(lease.keepAliveTimeout(), answer -> {
                if (answer == CommandClient.UNANSWERED && lease.endsWithoutRenewal()) {
                    leaseTimer.abandon();
                }
            });
        }
    }

    private void keepAlive(long timeout, LongConsumer then) {
        long held = acquisition;
        send(LockTable.ALIVE, timeout, (sentAt, answer) -> {
            if (held == acquisition && isHeld()) {
                if (answer > 0) {
                    leaseTimer.extendTo(sentAt + lease.validity());
                } else if (answer == 0) {
                    leaseTimer.expire();
                }
            }
            then.accept(answer);
        });
    }

    @Override
    protected void extendHeld(long timeoutNanos, Attempt attempt) {
        Attempt extension = deadline.begin(timeoutNanos, attempt);
        keepAlive(timeoutNanos, answer -> {
            if (!isHeld()) {
                extension.failed("the lock is not held any more");
            } else if (answer > 0) {
                extension.succeeded(fence);
            }
        });
    }

    @Override
    protected void releaseHeld(long timeoutNanos, Attempt attempt) {
        leaseTimer.stop();
        keepAliveTimer.cancel();
        Attempt release = deadline.begin(timeoutNanos, attempt);
        send(LockTable.LEAVE, timeoutNanos, (sentAt, answer) -> {
            if (answer != CommandClient.UNANSWERED) {
                release.succeeded(fence);
            }
        });
    }

    @Override
    public void whenLost(Runnable listener) {
        leaseTimer.whenExpired(listener);
    }

    @Override
    public long revocations() {
        return leaseTimer.revocations();
    }

    @Override
    public boolean isHeld() {
        return leaseTimer.isValid();
    }

    @Override
    protected long lastFence() {
        return fence;
    }

    @Override
    public int permits() {
        return permits;
    }

    @Override
    public void receive(NodeId from, Message message) {
        table.receive(from, message);
    }
}
