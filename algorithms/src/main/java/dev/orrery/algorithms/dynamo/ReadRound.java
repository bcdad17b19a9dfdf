package dev.orrery.algorithms.dynamo;

import dev.orrery.algorithms.dynamo.ReplicaMessage.Known;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Read;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Done;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Unavailable;
import dev.orrery.algorithms.dynamo.store.KeyedObject;
import dev.orrery.algorithms.dynamo.version.Siblings;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A read from a quorum: it merges the replicas' siblings, and updates outdated owners (read repair). If clocks decide, a quorum has the latest version
 * before the client gets it, so that no later read finds an older one (Cassandra's blocking read repair).
 */
final class ReadRound extends Round {
    private final Reply reply;
    private final Consumer<Round> rounds;
    private final Membership membership;
    private final Map<NodeId, Siblings> found = new LinkedHashMap<>();

    /** @param rounds begins another round */
    ReadRound(Replica replica, Membership membership, String key, Reply reply, Consumer<Round> rounds) {
        super(replica, membership, key, replica.options.readQuorum(), replica.options.sloppy());
        this.membership = membership;
        this.reply = reply;
        this.rounds = rounds;
    }

    @Override
    boolean needsSelf() {
        return false;
    }

    @Override
    Message request(long epoch, @Nullable NodeId home) {
        return new Read(epoch, key);
    }

    @Override
    boolean answerLocally(Runnable answered) {
        if (!servesKey()) {
            return false;
        }
        found.put(replica.self(), replica.known(key));
        answered.run();
        return true;
    }

    @Override
    void take(NodeId from, Message answer) {
        if (answer instanceof Known known) {
            found.put(from, known.siblings());
        }
    }

    private Siblings merged() {
        return found.values().stream().reduce(Siblings.UNKNOWN, replica::merge);
    }

    @Override
    void succeeded() {
        Siblings merged = merged();
        boolean isEverywhere =
                found.values().stream().allMatch(siblings -> siblings.versions().equals(merged.versions()));
        if (isEverywhere || !replica.options.clocksDecide() || !replica.options.readRepair()) {
            reply.with(new Done(merged));
            return;
        }
        KeyedObject latest = new KeyedObject(key, merged);

        rounds.accept(new WriteRound(replica, membership, latest, reply));
    }

    @Override
    void failed(String why) {
        reply.with(new Unavailable(why));
    }

    @Override
    void finished() {
        if (!replica.options.readRepair()) {
            return;
        }
        Siblings merged = replica.rules.repaired(merged(), List.copyOf(found.values()));
        // Servers that replace an owner only keep hints, so they are not repaired.
        List<NodeId> owners =
                replica.ownership().latest().owners(replica.keyspace().partitionOf(key));
        found.forEach((node, siblings) -> {
            if (owners.contains(node) && !siblings.equals(merged)) {
                replica.send(node, new KeyedObject(key, merged));
            }
        });
    }
}
