package dev.orrery.algorithms.lock.maekawa;

import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.maekawa.MaekawaMessage.Failed;
import dev.orrery.algorithms.lock.maekawa.MaekawaMessage.Inquire;
import dev.orrery.algorithms.lock.maekawa.MaekawaMessage.Locked;
import dev.orrery.algorithms.lock.maekawa.MaekawaMessage.Release;
import dev.orrery.algorithms.lock.maekawa.MaekawaMessage.VoteRequest;
import dev.orrery.algorithms.lock.maekawa.MaekawaMessage.Yield;
import dev.orrery.algorithms.lock.maekawa.Voter.Request;
import dev.orrery.algorithms.lock.peer.Links;
import dev.orrery.algorithms.lock.peer.Numbered;
import dev.orrery.algorithms.lock.peer.Peer;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A peer that enters when it has the votes of its whole quorum. It returns a vote on INQUIRE if another member of the quorum has sent
 * FAILED. The fencing token is one more than the greatest one known to the quorum, which learns it with the release.
 *
 * <p>Unlike in the paper, a vote carries the voter's clock. Otherwise a peer whose clock is ahead could be overtaken repeatedly.
 */
final class MaekawaPeer extends Peer implements Voter.Answers {
    private final Links links;
    private final List<NodeId> all;
    private final List<NodeId> quorum;
    private final Voter voter;
    private final Set<NodeId> votes = new TreeSet<>();
    private final Set<NodeId> failures = new TreeSet<>();
    private final Set<NodeId> inquiries = new TreeSet<>();
    private long clock;
    private long fence;
    private @Nullable Request own;

    MaekawaPeer(Host host, List<NodeId> all, Lease lease, long retransmitNanos, LockRules rules) {
        super(host, all, lease);
        this.all = all;
        quorum = Quorums.of(host.self().index(), all.size()).stream()
                .map(all::get)
                .toList();
        voter = new Voter(rules, this);
        links = new Links(host, others(), retransmitNanos, Links.NEVER, this::take);
    }

    @Override
    protected void request() {
        Request request = new Request(++clock, host().self().index());
        own = request;
        votes.clear();
        failures.clear();
        inquiries.clear();
        quorum.forEach(member -> send(member, number -> new VoteRequest(number, request.time())));
    }

    @Override
    protected void exit() {
        Request request = own;
        own = null;
        if (request != null) {
            quorum.forEach(member -> send(member, number -> new Release(number, request.time(), fence)));
        }
    }

    /** Sends a message, or handles it directly if this peer is the receiver: a peer is in its own quorum. */
    private void send(NodeId peer, LongFunction<Numbered> message) {
        if (peer.equals(host().self())) {
            take(peer, message.apply(0));
        } else {
            links.send(peer, message);
        }
    }

    @Override
    protected void receiveFromPeer(NodeId from, Message message) {
        links.receive(from, message);
    }

    private void take(NodeId from, Numbered message) {
        if (!(message instanceof MaekawaMessage known)) {
            return;
        }
        switch (known) {
            case VoteRequest request -> {
                clock = Math.max(clock, request.time());
                voter.requested(new Request(request.time(), from.index()));
            }
            case Yield yield -> voter.yielded(new Request(yield.time(), from.index()));
            case Release release -> voter.released(new Request(release.time(), from.index()), release.fence());
            case Locked locked -> {
                clock = Math.max(clock, locked.clock());
                voted(from, locked.time(), locked.fence());
            }
            case Failed failed -> failedAt(from, failed.time());
            case Inquire inquire -> inquired(from, inquire.time());
        }
    }

    private boolean isWaiting(long time) {
        Request request = own;
        return request != null && request.time() == time && !isInside();
    }

    private void voted(NodeId member, long time, long known) {
        if (!isWaiting(time)) {
            return;
        }
        failures.remove(member);
        votes.add(member);
        fence = Math.max(fence, known);
        if (votes.size() == quorum.size()) {
            fence++;
            enter(fence);
        }
    }

    private void failedAt(NodeId member, long time) {
        if (isWaiting(time)) {
            failures.add(member);
            List.copyOf(inquiries).forEach(inquirer -> yieldTo(inquirer, time));
        }
    }

    private void inquired(NodeId member, long time) {
        if (!isWaiting(time) || !votes.contains(member)) {
            return;
        }
        if (failures.isEmpty()) {
            inquiries.add(member);
        } else {
            yieldTo(member, time);
        }
    }

    private void yieldTo(NodeId member, long time) {
        inquiries.remove(member);
        votes.remove(member);
        failures.add(member);
        send(member, number -> new Yield(number, time));
    }

    @Override
    public void locked(Request request, long known) {
        send(all.get(request.peer()), number -> new Locked(number, request.time(), clock, known));
    }

    @Override
    public void failed(Request request) {
        send(all.get(request.peer()), number -> new Failed(number, request.time()));
    }

    @Override
    public void inquire(Request request) {
        send(all.get(request.peer()), number -> new Inquire(number, request.time()));
    }
}
