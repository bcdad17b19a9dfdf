package dev.orrery.algorithms.dynamo;

import dev.orrery.algorithms.dynamo.client.ClientMessage.Get;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Put;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Refused;
import dev.orrery.algorithms.dynamo.client.ClientMessage.Unavailable;
import dev.orrery.algorithms.dynamo.store.KeyedObject;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The coordinator of client requests (DeCandia et al., §4.5). Any server coordinates reads. A write is coordinated by an owner of the key,
 * which knows all its earlier writes of it; other servers forward it.
 */
final class Coordinator {
    /** The timeout of a forwarded write, as a multiple of the replica timeout. */
    private static final int FORWARD_TIMEOUT_FACTOR = 4;

    private final Replica replica;
    private final Membership membership;
    private final List<Round> rounds = new ArrayList<>();
    /** By client, the number of its last write that was handled, to ignore duplicates. */
    private final Map<NodeId, Long> answered = new TreeMap<>();

    Coordinator(Replica replica, Membership membership) {
        this.replica = replica;
        this.membership = membership;
    }

    void receive(Get get, Reply reply) {
        begin(new ReadRound(replica, membership, get.key(), reply, this::begin));
    }

    void receive(NodeId from, Put put, Reply reply) {
        if (put.number() <= answered.getOrDefault(put.client(), Long.MIN_VALUE)) {
            return;
        }
        answered.put(put.client(), put.number());
        int partition = replica.keyspace().partitionOf(put.key());
        if (replica.serves(partition)) {
            begin(new WriteRound(replica, membership, new KeyedObject(put.key(), replica.write(put)), reply));
        } else if (from.equals(put.client())) {
            forward(put, new ArrayList<>(replica.ownership().latest().owners(partition)), reply);
        } else {
            reply.with(new Refused(replica.self() + " does not hold the key"));
        }
    }

    /** Records a refused write. A duplicate of it must be ignored too, since the client sends the write to another server. */
    void refused(Put put) {
        answered.merge(put.client(), put.number(), Math::max);
    }

    /** Forwards a write to the first owner that accepts it. Once one may have accepted it, no other is tried. */
    private void forward(Put put, List<NodeId> owners, Reply reply) {
        owners.remove(replica.self());
        if (owners.isEmpty()) {
            reply.with(new Refused("no owner of the key takes it"));
            return;
        }
        NodeId owner = owners.stream()
                .filter(each -> !replica.suspects(each))
                .findFirst()
                .orElse(owners.get(0));
        owners.remove(owner);
        replica.host.request(
                owner,
                put.forwardedAt(replica.host.clock().monotonic()),
                FORWARD_TIMEOUT_FACTOR * replica.options.replicaTimeout(),
                new Response() {
                    @Override
                    public void answered(Message answer) {
                        if (answer instanceof Refused) {
                            forward(put, owners, reply);
                        } else {
                            reply.with(answer);
                        }
                    }

                    @Override
                    public void failed(Failure failure) {
                        replica.suspect(owner);
                        if (failure == Failure.REFUSED) {
                            forward(put, owners, reply);
                        } else {
                            reply.with(new Unavailable(owner + " did not answer"));
                        }
                    }
                });
    }

    private void begin(Round round) {
        rounds.removeIf(Round::isOver);
        rounds.add(round);
        round.begin();
    }

    /** Restarts the pending requests under the new view. */
    void viewChanged() {
        List.copyOf(rounds).forEach(Round::viewChanged);
    }
}
