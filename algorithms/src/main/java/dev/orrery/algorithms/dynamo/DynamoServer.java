package dev.orrery.algorithms.dynamo;

import dev.orrery.algorithms.dynamo.ReplicaMessage.Children;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Exchange;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Fetch;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Forget;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Gossip;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Known;
import dev.orrery.algorithms.dynamo.ReplicaMessage.OtherView;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Read;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Roots;
import dev.orrery.algorithms.dynamo.ReplicaMessage.StillFetching;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Stored;
import dev.orrery.algorithms.dynamo.ReplicaMessage.UnderView;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Views;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Write;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Get;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Put;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Refused;
import dev.orrery.algorithms.dynamo.ring.Administrator;
import dev.orrery.algorithms.dynamo.ring.PartitionOwnership;
import dev.orrery.algorithms.dynamo.ring.PartitionTable;
import dev.orrery.algorithms.dynamo.ring.View;
import dev.orrery.algorithms.dynamo.store.Journal;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Disk;
import dev.orrery.algorithms.dynamo.store.Storage;
import dev.orrery.algorithms.restart.RestartGuard;
import dev.orrery.sim.disk.Damage;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.StatePanel;
import java.util.function.Function;

/** A server of the store: it owns partitions, coordinates the requests of clients, and gossips about the membership. */
public final class DynamoServer implements Process {
    /** The interval between syncs of a server that does not wait for them: Cassandra's {@code commitlog_sync_period}. */
    private static final long SYNC_NANOS = 10_000_000_000L;

    private final Replica replica;
    private final Administrator administrator;
    private final Membership membership;
    private final Coordinator coordinator;
    private final KeyTransfer transfer;
    private final HintedHandoff handoff;
    private final AntiEntropy antiEntropy;
    private final RestartGuard guard;
    private boolean running;

    /**
     * Creates a server; {@link #start} boots it.
     *
     * @param tables returns the partition table of a view
     * @param administrator installs the server if its disk is empty
     */
    public DynamoServer(
            Host host,
            DynamoOptions options,
            DynamoRules rules,
            Function<View, PartitionTable> tables,
            Administrator administrator) {
        this.replica = new Replica(host, options, rules, tables);
        this.administrator = administrator;
        this.guard = new RestartGuard(host);
        this.membership = new Membership(replica, administrator, this::viewChanged, this::isComplete);
        this.coordinator = new Coordinator(replica, membership);
        this.transfer = new KeyTransfer(replica, membership, this::hasAllKeys);
        this.handoff = new HintedHandoff(replica);
        this.antiEntropy = new AntiEntropy(replica);
    }

    @Override
    public void start() {
        replica.host.role("recovering");
        replica.journal.open(new Journal.Opened() {
            @Override
            public void ready(boolean empty) {
                if (empty) {
                    int disk = administrator.nextDisk(replica.self());
                    replica.journal.add(new Disk(disk));
                    if (disk > 1) {
                        replica.host.note("disk-lost");
                    }
                }
                replica.journal.whenDurable(DynamoServer.this::run);
            }

            @Override
            public void damaged(Damage damage) {
                replica.host.note("log-damaged", "record", damage.firstMissing());
                replica.host.role("halted");
            }
        });
    }

    @Override
    public void describe(StatePanel panel) {
        if (running) {
            panel.show("suspects", replica.suspects());
            int hints = replica.storage.hints().size();
            if (hints > 0) {
                panel.highlight("keptForOthers", hints);
            }
        }
    }

    private void run() {
        running = true;
        administrator.installed(replica.self(), replica.storage.disk());
        // A crash may have lost a view that no other server knows yet.
        if (replica.ownership().epoch() < administrator.announcedEpoch(replica.self())) {
            membership.adopt(administrator.announceTo(replica.self()));
        } else {
            replica.host.state(PartitionOwnership.EPOCH, replica.ownership().epoch());
            viewChanged();
        }
        membership.start();
        handoff.start();
        antiEntropy.start();
        if (!replica.options.durable()) {
            replica.host.after("sync", SYNC_NANOS, this::sync);
        }
    }

    private void sync() {
        replica.host.after("sync", SYNC_NANOS, this::sync);
        replica.journal.whenDurable(() -> {});
    }

    private void viewChanged() {
        boolean member = replica.ownership().latest().view().diskOf(replica.self()) == replica.storage.disk();
        replica.host.role(!member ? "outsider" : replica.options.bootstrap() ? "joining" : "member");
        transfer.begin();
        coordinator.viewChanged();
    }

    private boolean isComplete() {
        return transfer.isComplete();
    }

    private void hasAllKeys() {
        if (replica.ownership().latest().view().diskOf(replica.self()) == replica.storage.disk()) {
            replica.host.role("member");
            replica.host.note("all-keys-fetched", "epoch", replica.ownership().epoch());
        }
    }

    /** Returns whether this server has adopted the view of an epoch or a later view, and has stored all its keys. */
    public boolean hasKeysOf(long epoch) {
        return running && replica.ownership().epoch() >= epoch && isComplete();
    }

    /** The options of the cluster. */
    public DynamoOptions options() {
        return replica.options;
    }

    /** The stored data, for checks. */
    public Storage storage() {
        return replica.storage;
    }

    /** Continues the request count of the server's previous incarnation. */
    public void continueCounting(DynamoServer previous) {
        replica.requests = previous.requests();
    }

    /** Returns the number of requests from clients and servers, including those before a restart. */
    public long requests() {
        return replica.requests;
    }

    /** The number of messages that this incarnation refused because of another view of the ring. */
    public long staleRequests() {
        return membership.staleRequests();
    }

    /** Whether it has recovered and takes part. */
    public boolean isRunning() {
        return running;
    }

    @Override
    public void receive(NodeId from, Message message) {
        RestartGuard.respond(replica.host, from, message);
        guard.receive(from, message);
        if (!running) {
            return;
        }
        replica.heardOf(from);
        switch (message) {
            case Gossip heard -> membership.receive(from, heard);
            case Views views -> membership.adopt(views.views());
            case UnderView underView when membership.agrees(from, underView) -> take(from, underView);
            default -> {}
        }
    }

    private void take(NodeId from, UnderView underView) {
        switch (underView) {
            case Roots roots -> antiEntropy.receive(from, roots);
            case Forget everywhere -> antiEntropy.receive(everywhere);
            case Children children -> antiEntropy.receive(from, children);
            case Exchange exchange -> antiEntropy.receive(from, exchange);
            case Write write -> replica.store(write.object());
            case Read _, Fetch _ -> {}
        }
    }

    @Override
    public void receive(NodeId from, Message request, Reply reply) {
        if (request instanceof Put put) {
            guard.admit(from, put.sentAt(), () -> handle(from, put, reply));
        } else {
            handle(from, request, reply);
        }
    }

    private void handle(NodeId from, Message request, Reply reply) {
        if (!running) {
            if (request instanceof Put put) {
                coordinator.refused(put);
            }
            if (request instanceof Get || request instanceof Put) {
                reply.with(new Refused(replica.self() + " is recovering"));
            }
            return;
        }
        replica.requests++;
        replica.heardOf(from);
        switch (request) {
            case Get get -> coordinator.receive(get, reply);
            case Put put -> coordinator.receive(from, put, reply);
            case UnderView underView -> answer(from, underView, reply);
            default -> {}
        }
    }

    private void answer(NodeId from, UnderView underView, Reply reply) {
        if (!membership.agrees(from, underView)) {
            reply.with(new OtherView(replica.ownership().epoch()));
        } else {
            switch (underView) {
                case Read read -> {
                    boolean ready = isReady(read.key());
                    reply.with(ready ? new Known(replica.known(read.key())) : new StillFetching());
                }
                case Write write -> store(write, reply);
                case Fetch fetch -> transfer.receive(fetch, reply);
                case Roots _, Children _, Exchange _, Forget _ -> {}
            }
        }
    }

    private void store(Write write, Reply reply) {
        NodeId home = write.home();
        if (home == null) {
            replica.store(write.object());
        } else {
            replica.host.sometimes("a server keeps a write for another one");
            replica.keepFor(home, write.object());
        }
        if (isReady(write.object().key())) {
            replica.whenStored(() -> reply.with(new Stored()));
        } else {
            reply.with(new StillFetching());
        }
    }

    /** Whether this server may answer for a key. An owner must have received all earlier writes; others only have hints. */
    private boolean isReady(String key) {
        int partition = replica.keyspace().partitionOf(key);
        return !replica.ownership().owns(partition) || replica.serves(partition);
    }

    @Override
    public boolean operate(String command, NodeId subject) {
        if (!running) {
            return false;
        }
        boolean done = switch (command) {
            case "add-node" -> {
                administrator.add(subject);
                yield true;
            }
            case "remove-node" -> administrator.remove(subject);
            default -> false;
        };
        if (done) {
            membership.adopt(administrator.announceTo(replica.self()));
        }
        return done;
    }
}
