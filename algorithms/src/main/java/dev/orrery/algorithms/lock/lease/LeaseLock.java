package dev.orrery.algorithms.lock.lease;

import dev.orrery.algorithms.lock.Deadline;
import dev.orrery.algorithms.lock.LockClient;
import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.raft.CommandClient;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.function.LongConsumer;

/**
 * The lock's client, like etcd's {@code concurrency.Mutex}: (1) put a key under the client's lease; (2) wait until no key has a lower
 * creation revision; (3) check that the own key still exists, since the lease may have expired in the meantime. The revision is the
 * fencing token.
 */
final class LeaseLock extends LockClient {
    private final LeaseSession session;
    private final CommandClient table;
    private final long pollNanos;
    private final long patienceNanos;
    private final LockRules rules;
    private final Timer poll;
    private final Deadline deadline;
    private Runnable lost = () -> {};
    /** The lease of the key. */
    private Long lease = 0L;

    private long acquisition;
    private long createRevision;
    private boolean held;
    private Attempt pending = Deadline.NONE;

    LeaseLock(
            Host host, LeaseSession session, CommandClient table, long pollNanos, long patienceNanos, LockRules rules) {
        this.session = session;
        this.table = table;
        this.pollNanos = pollNanos;
        this.patienceNanos = patienceNanos;
        this.rules = rules;
        poll = host.timer("poll", this::awaitTurn);
        deadline = new Deadline(host);
        session.whenLost(this::expire);
    }

    @Override
    protected void request(boolean waits, long timeoutNanos, Attempt attempt) {
        acquisition = table.nextAcquisition();
        pending = deadline.begin(timeoutNanos, attempt, late -> fail("the lock did not come in time"));
        session.whenOpen(() -> {
            // If the attempt has timed out, the key would never be deleted.
            if (deadline.isPending()) {
                put(waits);
            }
        });
    }

    private void put(boolean waits) {
        lease = session.id();
        send(LeaseTable.PUT, acquisition, revision -> {
            if (revision == CommandClient.UNANSWERED) {
                put(waits);
            } else if (revision == 0) {
                fail("the lease was over when the lock came");
            } else if (revision > 0) {
                createRevision = revision;
                enterIfStillOpen();
            } else if (waits) {
                createRevision = -revision;
                poll.set(pollNanos);
            } else {
                fail("another client holds the lock");
            }
        });
    }

    private void awaitTurn() {
        send(LeaseTable.OLDER, createRevision, older -> {
            if (older != 0) {
                poll.set(pollNanos);
            } else if (rules.looksAgainAfterWaiting()) {
                send(LeaseTable.GET, acquisition, revision -> {
                    if (revision == CommandClient.UNANSWERED) {
                        awaitTurn();
                    } else if (revision == 0) {
                        fail("the lease ended while it waited");
                    } else {
                        enterIfStillOpen();
                    }
                });
            } else {
                enter();
            }
        });
    }

    /** Checks by the client's own clock whether the key, which existed a moment ago, still does. */
    private void enterIfStillOpen() {
        if (session.isOpen() && session.id().equals(lease)) {
            enter();
        } else {
            fail("the lease was over when the lock came");
        }
    }

    private void enter() {
        held = true;
        pending.succeeded(createRevision);
    }

    private void fail(String why) {
        poll.cancel();
        delete(lease, acquisition);
        pending.failed(why);
    }

    /** Sends a command for this acquisition; answers after its end are ignored. */
    private void send(String f, long value, LongConsumer then) {
        long requested = acquisition;
        table.send(f, lease, value, patienceNanos, (sentAt, answer) -> {
            if (requested == acquisition && deadline.isPending()) {
                then.accept(answer);
            }
        });
    }

    /** Deletes an acquisition's key, and retries until that is confirmed: the lease stays alive, and the key would block all other clients. */
    private void delete(Long under, long given) {
        table.send(LeaseTable.DELETE, under, given, patienceNanos, (sentAt, answer) -> {
            if (answer == CommandClient.UNANSWERED && under.equals(session.id()) && given == acquisition) {
                delete(under, given);
            }
        });
    }

    @Override
    protected void extendHeld(long timeoutNanos, Attempt attempt) {
        Attempt extension = deadline.begin(timeoutNanos, attempt);
        session.keepAlive(timeoutNanos, answer -> {
            if (!isHeld()) {
                extension.failed("the lock is not held any more");
            } else if (answer != CommandClient.UNANSWERED) {
                extension.succeeded(createRevision);
            }
        });
    }

    @Override
    protected void releaseHeld(long timeoutNanos, Attempt attempt) {
        held = false;
        Attempt release = deadline.begin(timeoutNanos, attempt);
        Long under = lease;
        long released = acquisition;
        table.send(LeaseTable.DELETE, under, released, timeoutNanos, (sentAt, answer) -> {
            if (answer == CommandClient.UNANSWERED) {
                delete(under, released);
            } else {
                release.succeeded(createRevision);
            }
        });
    }

    @Override
    protected void expire() {
        if (held) {
            held = false;
            delete(lease, acquisition);
            lost.run();
        }
    }

    @Override
    public void whenLost(Runnable listener) {
        lost = listener;
    }

    @Override
    public long revocations() {
        return session.revocations();
    }

    @Override
    public boolean isHeld() {
        return held && session.isOpen();
    }

    @Override
    protected long lastFence() {
        return createRevision;
    }

    @Override
    public void receive(NodeId from, Message message) {
        session.receive(from, message);
        table.receive(from, message);
    }
}
