package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.copy.CopyMessage.Lease;
import dev.orrery.algorithms.copy.CopyMessage.Release;
import dev.orrery.algorithms.copy.CopyMessage.Renewal;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import org.jspecify.annotations.Nullable;

/** A failover that a {@link LockService} decides. The server is the primary while it renews the lease. */
final class Leased implements Failover {
    private final CopyServer server;
    private final Host host;
    private final CopyOptions options;
    private final NodeId service;
    private final Timer loop;
    private final Timer retry;
    private final Timer deadline;

    /** A random number that distinguishes this process's renewals from those before a restart. */
    private final long session;

    private long renewals;

    /** The first renewal that has no response yet; 0 if there is none. */
    private long pending;

    /** The latest term that the service has reported, and whether this server held the lease then. */
    private long term;

    private boolean holds;

    /** Whether this server has stepped down in the current loop. It does not try to resume before the next loop. */
    private boolean isDemoted;

    private @Nullable CopyLog log;

    Leased(CopyServer server, NodeId service) {
        this.server = server;
        this.host = server.host;
        this.options = server.options;
        this.service = service;
        this.session = host.random().next();
        this.loop = host.timer("lease-loop", this::loop);
        this.retry = host.timer("lease-retry", this::renew);
        this.deadline = host.timer("lease-deadline", this::giveUp);
    }

    @Override
    public void start(CopyLog opened) {
        log = opened;
        loop.set(host.random().between(1, options.renewEvery()));
        // A renewal for no term asks for the state of the lease.
        renew();
    }

    private void loop() {
        loop.set(options.renewEvery());
        isDemoted = false;
        if (holds || term == 0) {
            renew();
        }
    }

    private void renew() {
        if (log == null) {
            return;
        }
        renewals++;
        host.send(
                service,
                new Renewal(holds ? term : 0, session, renewals, server.position(log), server.replicas.propose()));
        if (holds) {
            retry.set(options.heartbeat());
            if (pending == 0) {
                pending = renewals;
                deadline.set(options.renewTimeout());
            }
        }
    }

    private void giveUp() {
        settle();
        if (options.fencing() && server.isPrimary()) {
            server.stepDown();
            isDemoted = true;
        }
    }

    private void settle() {
        pending = 0;
        retry.cancel();
        deadline.cancel();
    }

    @Override
    public void receive(NodeId from, Message message, CopyLog open) {
        if (!(message instanceof Lease lease) || lease.term() < Math.max(term, server.term())) {
            return;
        }
        term = lease.term();
        holds = host.self().equals(lease.holder());
        if (!holds) {
            settle();
            if (server.isPrimary() || term > server.term()) {
                server.follow(term, lease.holder());
            }
            host.send(service, server.position(open));
        } else if (pending > 0 && lease.session() == session && lease.number() >= pending) {
            renewed(lease, open);
        } else if (pending == 0 && ((!server.isPrimary() && !isDemoted) || term > server.term())) {
            // This message may be old, so the server first makes sure that the lease is still valid.
            renew();
        }
    }

    private void renewed(Lease lease, CopyLog open) {
        if (lease.number() < renewals) {
            // The service may still record a later in-sync set, so the retries go on. The lease itself is renewed.
            pending = lease.number() + 1;
            deadline.set(options.renewTimeout());
        } else {
            settle();
        }
        if (!server.isPrimary() || term > server.term()) {
            server.appoint(term, open, lease.inSync());
        } else if (lease.number() == renewals) {
            server.replicas.recorded(lease.inSync());
            if (server.replicas.dropGone(lease.alive())) {
                renew();
            }
            server.confirm();
        }
    }

    @Override
    public void inSyncChanged() {
        renew();
    }

    @Override
    public void handOver() {
        host.send(service, new Release(term));
    }

    @Override
    public boolean needsMajority() {
        return false;
    }
}
