package dev.orrery.algorithms.dynamo;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.dynamo.ReplicaMessage.OtherView;
import dev.orrery.algorithms.dynamo.ReplicaMessage.StillFetching;
import dev.orrery.algorithms.dynamo.ring.PartitionTable;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to the owners of a key, until a quorum has answered (DeCandia et al., §4.5). If the view of the ring changes, the round restarts, so
 * that all counted answers belong to the same view.
 */
abstract class Round {
    /** The maximum number of requests to a replica with another view, which is informed of this one. */
    private static final int MAX_ATTEMPTS = 8;

    private static final long ANOTHER_VIEW_NANOS = 2_000_000;

    final Replica replica;
    final String key;
    private final Membership membership;
    private final int quorum;
    private final boolean sloppy;

    /** The number of times that the round has started; answers to earlier starts are ignored. */
    private int generation;

    /** The epoch of the view under which the round has started. */
    private long epoch;

    private int answers;
    /** The number of answers that may still arrive. */
    private int awaited;

    private boolean decided;
    private List<NodeId> fallbacks = new ArrayList<>();

    /**
     * Creates a round.
     *
     * @param quorum the number of answers needed
     * @param sloppy whether other servers replace owners that do not answer
     */
    Round(Replica replica, Membership membership, String key, int quorum, boolean sloppy) {
        this.replica = replica;
        this.membership = membership;
        this.key = key;
        this.quorum = quorum;
        this.sloppy = sloppy;
    }

    /**
     * Creates the request to a replica.
     *
     * @param epoch that of this server's view
     * @param home the owner that the receiver replaces; null if the receiver is an owner
     */
    abstract Message request(long epoch, @Nullable NodeId home);

    /** Answers for this server, which is an owner itself. Returns whether it can; the callback may be called later. */
    abstract boolean answerLocally(Runnable answered);

    /** Handles a replica's answer. */
    abstract void take(NodeId from, Message answer);

    /** Called when a quorum has answered. */
    abstract void succeeded();

    /** Called when a quorum can no longer be reached. */
    abstract void failed(String why);

    /** Called when neither an owner nor a server that replaces it has answered. */
    void missed(NodeId owner) {}

    /** Called after a success, when no more answers are expected. */
    void finished() {}

    final void begin() {
        generation++;
        epoch = replica.ownership().epoch();
        answers = 0;
        PartitionTable table = replica.ownership().latest();
        int partition = replica.keyspace().partitionOf(key);
        List<NodeId> targets = targets(table.owners(partition));
        fallbacks = new ArrayList<>(sloppy ? table.fallbacks(partition) : List.of());
        awaited = targets.size();
        for (NodeId owner : targets) {
            new Target(owner).send();
        }
        if (targets.isEmpty()) {
            failed("the key has no owner");
        }
    }

    /** Returns the owners to which the request is sent. */
    private List<NodeId> targets(List<NodeId> owners) {
        if (replica.options.sendsToAll()) {
            return owners;
        }
        List<NodeId> left = new ArrayList<>(owners);
        List<NodeId> targets = new ArrayList<>();
        if (needsSelf() && left.remove(replica.self())) {
            targets.add(replica.self());
        }
        while (targets.size() < quorum && !left.isEmpty()) {
            targets.add(left.remove(replica.host.random().below(left.size())));
        }
        return targets;
    }

    /** Whether this server's own answer is required. */
    abstract boolean needsSelf();

    /** Restarts the round, because answers under the previous view no longer count. */
    final void viewChanged() {
        if (!decided) {
            replica.host.sometimes("the ring changes during a request");
            begin();
        }
    }

    final boolean servesKey() {
        return replica.serves(replica.keyspace().partitionOf(key));
    }

    final boolean isOver() {
        return decided && awaited == 0;
    }

    private void answered() {
        answers++;
        if (answers == quorum && !decided) {
            decided = true;
            succeeded();
        }
        close();
    }

    private void close() {
        holds(awaited > 0, "each replica is counted once");
        if (--awaited > 0) {
            return;
        }
        if (decided) {
            finished();
        } else {
            decided = true;
            failed(answers + " of " + quorum + " replicas answered");
        }
    }

    /** One owner, or the server that replaces it. */
    private final class Target implements Response {
        private final NodeId owner;
        private final int startedIn = generation;
        private NodeId receiver;
        private int attempts;

        Target(NodeId owner) {
            this.owner = owner;
            this.receiver = owner;
        }

        void send() {
            if (startedIn != generation) {
                return;
            }
            if (receiver.equals(replica.self()) && receiver.equals(owner)) {
                boolean answers = answerLocally(() -> {
                    if (startedIn == generation) {
                        Round.this.answered();
                    }
                });
                if (!answers) {
                    close();
                }
            } else if (sloppy && replica.suspects(receiver) && !fallbacks.isEmpty()) {
                sendToFallback();
            } else {
                Message message = request(epoch, receiver.equals(owner) ? null : owner);
                replica.host.request(receiver, message, replica.options.replicaTimeout(), this);
            }
        }

        private void sendToFallback() {
            if (fallbacks.isEmpty()) {
                missed(owner);
                close();
            } else {
                receiver = fallbacks.remove(0);
                send();
            }
        }

        @Override
        public void answered(Message answer) {
            if (startedIn != generation) {
                return;
            }
            switch (answer) {
                case OtherView other -> {
                    membership.compare(receiver, other.epoch());
                    if (++attempts < MAX_ATTEMPTS) {
                        replica.host.after("ask-again", ANOTHER_VIEW_NANOS << attempts, this::send);
                    } else {
                        close();
                    }
                }
                case StillFetching _ -> close();
                default -> {
                    take(receiver, answer);
                    Round.this.answered();
                }
            }
        }

        @Override
        public void failed(Failure failure) {
            replica.suspect(receiver);
            if (startedIn == generation) {
                sendToFallback();
            }
        }
    }
}
