package dev.orrery.algorithms.dynamo;

import dev.orrery.algorithms.dynamo.ReplicaMessage.Write;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Done;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Unavailable;
import dev.orrery.algorithms.dynamo.store.KeyedObject;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import org.jspecify.annotations.Nullable;

/** The replication of a write or a read repair to a quorum. */
final class WriteRound extends Round {
    private final KeyedObject written;
    private final Reply reply;

    WriteRound(Replica replica, Membership membership, KeyedObject written, Reply reply) {
        super(
                replica,
                membership,
                written.key(),
                replica.options.writeQuorum(),
                replica.rules.writesElsewhere(replica.options.sloppy()));
        this.written = written;
        this.reply = reply;
    }

    @Override
    boolean needsSelf() {
        return true;
    }

    @Override
    Message request(long epoch, @Nullable NodeId home) {
        return new Write(epoch, written, home);
    }

    @Override
    boolean answerLocally(Runnable answered) {
        if (!servesKey()) {
            return false;
        }
        if (replica.options.clocksDecide()) {
            // The coordinator of a blocking read repair may lack the value.
            replica.store(written);
        }
        replica.whenStored(answered);
        return true;
    }

    @Override
    void take(NodeId from, Message answer) {}

    @Override
    void missed(NodeId owner) {
        if (replica.options.hints() && replica.downFor(owner) <= replica.options.hintWindow()) {
            replica.keepFor(owner, written);
        }
    }

    @Override
    void succeeded() {
        reply.with(new Done(written.siblings()));
    }

    @Override
    void failed(String why) {
        reply.with(new Unavailable(why));
    }
}
