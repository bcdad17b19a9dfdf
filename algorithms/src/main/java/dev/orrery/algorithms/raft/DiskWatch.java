package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.raft.RaftOptions.ReadOptions;
import dev.orrery.algorithms.statemachine.ReplicaStorage;
import dev.orrery.sim.node.Host;

/** A server's reactions to the events of its disk: recovery, completed syncs and failures. */
final class DiskWatch implements ReplicaStorage.Listener {
    private final RaftServer server;
    private final Host host;

    DiskWatch(RaftServer server, Host host) {
        this.server = server;
        this.host = host;
    }

    @Override
    public void recovered() {
        PersistentState persistent = server.persistent();
        host.state("term", server.currentTerm());
        Snapshot snapshot = persistent.snapshot();
        if (snapshot != null) {
            server.restore(snapshot);
        }
        host.note("recovered", "entries", persistent.log().lastIndex());
        if (server.options().reads().mode() == ReadOptions.ReadMode.LEASE
                && !server.bugs().forgetsLeaseInRestart()) {
            // Before its crash, the server may have confirmed a lease that still holds.
            server.elections().heardOfLease();
        }
        if (server.bugs().leadsAfterRestart(persistent, server.self())) {
            server.become(new Leader(server));
        } else {
            // Servers start as followers (§5.2).
            server.become(new Follower(server));
        }
        persistent.flush();
    }

    @Override
    public void persisted() {
        server.outbox().release();
        Role role = server.role();
        if (role != null) {
            role.persisted();
        }
        server.persistent().flush();
        server.blockingStorage().resume();
    }

    @Override
    public void unwritable() {
        server.outbox().clear();
        if (!(server.role() instanceof Follower)) {
            server.stepDown();
        }
        server.blockingStorage().resume();
    }
}
