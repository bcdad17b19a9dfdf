package dev.orrery.algorithms.lock.lease;

import dev.orrery.algorithms.lock.LeaseTimer;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.algorithms.lock.raft.CommandClient;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.function.LongConsumer;

/**
 * A client's lease, like etcd's {@code concurrency.Session}: granted when it is first needed, and kept alive from then on. An expired
 * lease is replaced by a new one.
 */
final class LeaseSession {
    private final Host host;
    private final CommandClient table;
    private final Lease terms;
    private final Timer keepAliveTimer;
    private final LeaseTimer leaseTimer;
    private Long id = 0L;
    private Runnable opened = () -> {};

    LeaseSession(Host host, CommandClient table, Lease terms) {
        this.host = host;
        this.table = table;
        this.terms = terms;
        keepAliveTimer = host.timer("keep-alive", () -> keepAlive(terms.keepAliveTimeout(), this::renewed));
        leaseTimer = new LeaseTimer(host, this::grant);
    }

    private void renewed(long answer) {
        if (answer == CommandClient.UNANSWERED && terms.endsWithoutRenewal()) {
            leaseTimer.abandon();
        }
    }

    /** Sets the callback for an expired lease. */
    void whenLost(Runnable listener) {
        leaseTimer.whenExpired(listener);
    }

    /** The current lease. */
    Long id() {
        return id;
    }

    /** Whether the client may rely on the lease, by its own clock. */
    boolean isOpen() {
        return leaseTimer.isValid();
    }

    /** The number of leases that ended although they were renewed in time. */
    long revocations() {
        return leaseTimer.revocations();
    }

    /** Runs an action as soon as there is a lease, in place of any earlier waiting action. */
    void whenOpen(Runnable action) {
        opened = action;
        if (isOpen()) {
            open();
        } else if (id == 0) {
            grant();
        }
    }

    private void open() {
        Runnable action = opened;
        opened = () -> {};
        action.run();
    }

    /** Requests a new lease. The request is not repeated: the lease may have been granted already, and would expire too early. */
    private void grant() {
        keepAliveTimer.cancel();
        Long lease = host.random().next();
        id = lease;
        table.send(LeaseTable.GRANT, lease, terms.nanos(), terms.keepAliveInterval(), (sentAt, answer) -> {
            if (!lease.equals(id)) {
                return;
            }
            if (answer > 0 && leaseTimer.extendTo(sentAt + terms.validity())) {
                keepAliveTimer.set(terms.keepAliveInterval());
                open();
            } else {
                grant();
            }
        });
    }

    /**
     * Sends a keep-alive.
     *
     * @param timeout in nanoseconds
     * @param then receives the table's answer
     */
    void keepAlive(long timeout, LongConsumer then) {
        Long lease = id;
        table.send(LeaseTable.ALIVE, lease, 0, timeout, (sentAt, answer) -> {
            if (lease.equals(id) && isOpen()) {
                if (answer == 0) {
                    leaseTimer.expire();
                } else if (answer > 0) {
                    keepAliveTimer.set(terms.keepAliveInterval());
                    leaseTimer.extendTo(sentAt + terms.validity());
                } else {
                    // Another whole interval after the timeout would use up the lease.
                    long waited = host.clock().monotonic() - sentAt;
                    keepAliveTimer.set(Math.max(0, terms.keepAliveInterval() - waited));
                }
            }
            then.accept(answer);
        });
    }

    void receive(NodeId from, Message message) {
        table.receive(from, message);
    }
}
