package dev.orrery.algorithms.dynamo;

import dev.orrery.algorithms.dynamo.ReplicaMessage.Gossip;
import dev.orrery.algorithms.dynamo.ReplicaMessage.UnderView;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Views;
import dev.orrery.algorithms.dynamo.ring.Administrator;
import dev.orrery.algorithms.dynamo.ring.PartitionOwnership;
import dev.orrery.algorithms.dynamo.ring.View;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Adopted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A server's view of the membership, which it gossips to a random other server at intervals (DeCandia et al., §4.8.1). */
final class Membership {
    /** The time after which the administrator repeats a change to a server that gossip has not reached, in nanoseconds. */
    private static final long REPEAT_NANOS = 1_000_000_000;

    private final Replica replica;
    private final Administrator administrator;
    /** The latest time at which this server was seen to have the administrator's view, in nanoseconds. */
    private long upToDateAt;

    private final Runnable changed;
    private final BooleanSupplier hasAllKeys;
    private final Timer timer;
    private long staleRequests;
    /** By member, the epoch of the last view under which it has reported to have all its keys. */
    private final Map<NodeId, Long> settled = new TreeMap<>();

    /**
     * Creates the view of one server.
     *
     * @param changed called when a view was adopted
     * @param hasAllKeys whether this server's keys are complete and durable
     */
    Membership(Replica replica, Administrator administrator, Runnable changed, BooleanSupplier hasAllKeys) {
        this.replica = replica;
        this.administrator = administrator;
        this.changed = changed;
        this.hasAllKeys = hasAllKeys;
        this.timer = replica.host.timer("gossip", this::gossip);
    }

    long staleRequests() {
        return staleRequests;
    }

    void start() {
        upToDateAt = replica.host.clock().monotonic();
        timer.set(replica.host.random().below(replica.options.gossip()) + 1);
    }

    private void gossip() {
        timer.set(replica.options.gossip());
        followAdministrator();
        List<NodeId> others = others();
        if (!others.isEmpty()) {
            replica.host.send(replica.host.random().pick(others), heard());
        }
        dropFormerKeys();
        replica.reportLoad();
    }

    /** The server that accepted a change may be lost or partitioned before it has spread the view. */
    private void followAdministrator() {
        long now = replica.host.clock().monotonic();
        if (now - upToDateAt > REPEAT_NANOS) {
            adopt(administrator.views());
        }
        if (epoch() == administrator.epoch()) {
            upToDateAt = now;
        }
    }

    private Gossip heard() {
        return new Gossip(epoch(), hasAllKeys.getAsBoolean() ? epoch() : 0);
    }

    private List<NodeId> others() {
        return replica.ownership().latest().view().members().stream()
                .map(View.Member::node)
                .filter(node -> !node.equals(replica.self()))
                .toList();
    }

    private long epoch() {
        return replica.ownership().epoch();
    }

    /** Adopts the views that follow the latest one, and ignores others. */
    void adopt(List<View> views) {
        long before = epoch();
        for (View view : views) {
            if (view.epoch() == epoch() + 1) {
                replica.handOver(
                        view, administrator.issuedAt(view, replica.host.clock().monotonic()));
                replica.journal.add(new Adopted(view));
            }
        }
        if (epoch() > before) {
            // If partitions return to this server, its earlier writes there are lost, so it starts a new life.
            replica.beginLife();
            replica.host.state(PartitionOwnership.EPOCH, epoch());
            changed.run();
        }
    }

    void receive(NodeId from, Gossip heard) {
        if (heard.settled() > 0) {
            settled.put(from, heard.settled());
        }
        compare(from, heard.epoch());
    }

    /** Whether a message was sent under this server's view. If not, the server with the older view is informed. */
    boolean agrees(NodeId from, UnderView message) {
        if (message.epoch() == epoch()) {
            return true;
        }
        staleRequests++;
        compare(from, message.epoch());
        return replica.rules.answersOtherViews();
    }

    /** Compares this server's view with another one's, and updates the older of the two. */
    void compare(NodeId other, long epoch) {
        if (epoch < epoch()) {
            replica.host.send(other, new Views(replica.ownership().after(epoch)));
        } else if (epoch > epoch()) {
            replica.host.send(other, heard());
        }
    }

    /** Drops the keys that this server no longer owns, once all members have theirs. */
    private void dropFormerKeys() {
        if (replica.storage.hasFormer()
                && hasAllKeys.getAsBoolean()
                && others().stream().allMatch(member -> settled.getOrDefault(member, 0L) == epoch())) {
            replica.storage.forgetFormer();
        }
    }
}
