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
                && server.rules().assumesLeaseAfterRestart()) {
            server.elections().heardOfLease();
        }
        boolean leads = server.rules().leadsAfterRestart(persistent, server.self());
        server.become(leads ? new Leader(server) : new Follower(server));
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
