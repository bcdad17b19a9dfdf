package dev.orrery.algorithms.lock.lamport;

import dev.orrery.algorithms.lock.lamport.LamportMessage.LamportRelease;
import dev.orrery.algorithms.lock.lamport.LamportMessage.LamportReply;
import dev.orrery.algorithms.lock.lamport.LamportMessage.LamportRequest;
import dev.orrery.algorithms.lock.peer.Links;
import dev.orrery.algorithms.lock.peer.Numbered;
import dev.orrery.algorithms.lock.peer.Peer;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.StatePanel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A peer that follows Lamport's five rules (1978, p. 561). Each peer has the queue of all requests. It enters when its own request is
 * the first, and it has received a later message from every other peer. The fencing token is the request's position in the total order.
 *
 * <p>A peer that has been silent for too long may be excluded. Mutual exclusion then depends on live peers answering in time.
 */
final class LamportPeer extends Peer implements Links.Receiver {
    private final Links links;
    private final int peers;
    private final TreeSet<Stamp> queue = new TreeSet<>();
    private final Map<NodeId, Stamp> latest = new TreeMap<>();
    private long clock;
    private @Nullable Stamp own;

    LamportPeer(Host host, List<NodeId> all, Lease lease, long retransmitNanos, long suspectNanos) {
        super(host, all, lease);
        peers = all.size();
        links = new Links(host, others(), retransmitNanos, suspectNanos, this);
        others().forEach(other -> latest.put(other, new Stamp(0, other.index())));
    }

    @Override
    protected void request() {
        Stamp mine = new Stamp(++clock, host().self().index());
        own = mine;
        queue.add(mine);
        latest.keySet().forEach(other -> links.send(other, number -> new LamportRequest(number, mine.time())));
        enterIfFirst();
    }

    @Override
    protected void exit() {
        queue.remove(own);
        own = null;
        long time = ++clock;
        latest.keySet().forEach(other -> links.send(other, number -> new LamportRelease(number, time)));
    }

    @Override
    public void describe(StatePanel panel) {
        super.describe(panel);
        panel.show("clock", clock);
        panel.show("queue", queue.isEmpty() ? null : List.copyOf(queue));
    }

    @Override
    protected void receiveFromPeer(NodeId from, Message message) {
        links.receive(from, message);
    }

    @Override
    public void next(NodeId from, Numbered message) {
        if (message instanceof LamportMessage known) {
            switch (known) {
                case LamportRequest request -> {
                    heard(from, request.time());
                    queue.add(new Stamp(request.time(), from.index()));
                    long time = ++clock;
                    links.send(from, number -> new LamportReply(number, time));
                }
                case LamportReply reply -> heard(from, reply.time());
                case LamportRelease release -> {
                    heard(from, release.time());
                    queue.removeIf(stamp -> stamp.peer() == from.index());
                }
            }
        }
        enterIfFirst();
    }

    @Override
    public void gone(NodeId peer) {
        leftOut(peer);
        latest.remove(peer);
        queue.removeIf(stamp -> stamp.peer() == peer.index());
        enterIfFirst();
    }

    private void heard(NodeId from, long time) {
        clock = Math.max(clock, time) + 1;
        latest.put(from, new Stamp(time, from.index()));
    }

    private void enterIfFirst() {
        Stamp mine = own;
        if (mine != null
                && !isInside()
                && queue.first().equals(mine)
                && latest.values().stream().allMatch(heard -> heard.compareTo(mine) > 0)) {
            enter(mine.time() * peers + mine.peer());
        }
    }

    /**
     * A timestamp in Lamport's total order: by time, and then by peer.
     *
     * @param time that of the logical clock
     * @param peer the peer's index
     */
    record Stamp(long time, int peer) implements Comparable<Stamp> {
        @Override
        public int compareTo(Stamp other) {
            return time != other.time ? Long.compare(time, other.time) : Integer.compare(peer, other.peer);
        }
    }
}
