package dev.orrery.algorithms.lock.ricartagrawala;

import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.peer.Links;
import dev.orrery.algorithms.lock.peer.Numbered;
import dev.orrery.algorithms.lock.peer.Peer;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.algorithms.lock.ricartagrawala.RicartAgrawalaMessage.Reply;
import dev.orrery.algorithms.lock.ricartagrawala.RicartAgrawalaMessage.Request;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A peer of Ricart and Agrawala's algorithm (1981, §2). Unlike in the paper, a reply carries its sender's highest sequence number.
 * Otherwise that sender could be overtaken repeatedly by a peer with a lower one. The fencing token is the request's position in the order
 * of (sequence number, peer).
 *
 * <p>As in the paper's treatment of failed nodes, a peer that has been silent for too long may be excluded. Mutual exclusion then depends
 * on live peers answering in time.
 */
final class RicartAgrawalaPeer extends Peer implements Links.Receiver {
    private final Links links;
    private final LockRules rules;
    private final int self;
    private final int peers;
    /** The other peers, without excluded ones. */
    private final Set<NodeId> group;

    private final Set<NodeId> outstandingReplies = new TreeSet<>();
    private final Set<NodeId> deferredReplies = new TreeSet<>();
    private long highestSequenceNumber;
    private long ourSequenceNumber;
    private boolean requesting;

    RicartAgrawalaPeer(
            Host host, List<NodeId> all, Lease lease, long retransmitNanos, long suspectNanos, LockRules rules) {
        super(host, all, lease);
        this.rules = rules;
        self = host.self().index();
        peers = all.size();
        group = new TreeSet<>(others());
        links = new Links(host, others(), retransmitNanos, suspectNanos, this);
    }

    @Override
    protected void request() {
        requesting = true;
        long time = ++highestSequenceNumber;
        ourSequenceNumber = time;
        outstandingReplies.addAll(group);
        group.forEach(other -> links.send(other, number -> new Request(number, time)));
        enterIfAllReplied();
    }

    @Override
    protected void exit() {
        requesting = false;
        deferredReplies.forEach(this::reply);
        deferredReplies.clear();
    }

    @Override
    protected void receiveFromPeer(NodeId from, Message message) {
        links.receive(from, message);
    }

    @Override
    public void next(NodeId from, Numbered message) {
        if (!(message instanceof RicartAgrawalaMessage known)) {
            return;
        }
        switch (known) {
            case Request request -> {
                highestSequenceNumber = Math.max(highestSequenceNumber, request.time());
                if (comesBefore(from, request)) {
                    deferredReplies.add(from);
                } else {
                    reply(from);
                }
            }
            case Reply reply -> {
                highestSequenceNumber = Math.max(highestSequenceNumber, reply.time());
                outstandingReplies.remove(from);
                enterIfAllReplied();
            }
        }
    }

    /** Whether this peer is inside, or its request precedes the other one. */
    private boolean comesBefore(NodeId other, Request request) {
        return requesting && (isInside() || rules.precedes(ourSequenceNumber, self, request.time(), other.index()));
    }

    @Override
    public void gone(NodeId peer) {
        leftOut(peer);
        group.remove(peer);
        outstandingReplies.remove(peer);
        deferredReplies.remove(peer);
        enterIfAllReplied();
    }

    private void reply(NodeId other) {
        links.send(other, number -> new Reply(number, highestSequenceNumber));
    }

    private void enterIfAllReplied() {
        if (requesting && !isInside() && outstandingReplies.isEmpty()) {
            enter(ourSequenceNumber * peers + self);
        }
    }
}
