package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.multi.MultiPaxosServer.Installation;
import dev.orrery.algorithms.statemachine.ReplicaStorage;
import dev.orrery.sim.node.Host;

/** A server's reactions to the events of its disk. If the disk was replaced by an empty one, the server becomes {@link DiskLost}. */
final class DiskWatch implements ReplicaStorage.Listener {
    private final MultiPaxosServer server;
    private final Host host;
    private final Installation installation;

    DiskWatch(MultiPaxosServer server, Host host, Installation installation) {
        this.server = server;
        this.host = host;
        this.installation = installation;
    }

    @Override
    public void recovered() {
        boolean blank = server.state().isBlank();
        Ballot promised = server.promised();
        server.heardOf(promised == null ? 0 : promised.round());
        host.state("term", server.currentTerm());
        server.learner().recover();
        host.note("recovered", "entries", server.lastIndex());
        if (blank && installation.isDone() && !server.rules().votesAfterLosingItsDisk()) {
            host.note("disk-lost");
            server.become(new DiskLost(server));
            return;
        }
        if (blank) {
            server.state().setUp();
        } else {
            installation.done();
        }
        server.become(new Follower(server));
        server.finish();
    }

    @Override
    public void persisted() {
        installation.done();
        server.outbox().release();
        server.finish();
    }

    @Override
    public void unwritable() {
        server.outbox().clear();
        if (!(server.role() instanceof Follower || server.role() instanceof DiskLost)) {
            server.become(new Follower(server));
        }
    }
}
