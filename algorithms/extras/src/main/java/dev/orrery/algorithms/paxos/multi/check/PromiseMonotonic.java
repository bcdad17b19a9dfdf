package dev.orrery.algorithms.paxos.multi.check;

import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.multi.Journal.Announcement;
import dev.orrery.algorithms.paxos.multi.Journal.Announcement.AcceptedProposal;
import dev.orrery.algorithms.paxos.multi.Journal.Announcement.Promised;
import dev.orrery.algorithms.paxos.multi.Journal.Announcement.Requested;
import dev.orrery.algorithms.paxos.multi.MultiPaxosState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The ballots that an acceptor announces, in promises and acceptances alike, never decrease (§2.2, P1a), and after a crash its
 * promise is at least the last announced ballot (§2.5).
 */
public final class PromiseMonotonic extends AnnouncementInvariant {
    private final Map<NodeId, Ballot> announced = new TreeMap<>();
    private final Set<NodeId> recovered = new TreeSet<>();
    private long changes;
    private long restarts;

    @Override
    public String name() {
        return "promise-monotonic";
    }

    @Override
    public void crashed(NodeId node) {
        super.crashed(node);
        recovered.remove(node);
    }

    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        MultiPaxosState server = (MultiPaxosState) process;
        if (!server.isRunning()) {
            return null;
        }
        if (recovered.add(node)) {
            String violation = cameBack(node, server);
            if (violation != null) {
                return violation;
            }
        }
        return super.afterEvent(node, process);
    }

    /** Checks the recovered promise. A server that lost its disk is no longer an acceptor and is exempt. */
    private @Nullable String cameBack(NodeId node, MultiPaxosState server) {
        Ballot before = announced.get(node);
        Ballot now = server.promised();
        restarts += before == null ? 0 : 1;
        return before == null || !server.isAcceptor() || (now != null && now.compareTo(before) >= 0)
                ? null
                : violated(
                        now == null ? "promise-forgotten" : "promise-decreased",
                        node + " restarted with " + (now == null ? "no promise" : "a promise of " + now)
                                + ", although it had already announced " + before);
    }

    @Override
    @Nullable
    String check(NodeId node, MultiPaxosState server, Announcement announcement) {
        Ballot ballot;
        String what;
        switch (announcement) {
            case Promised promise -> {
                ballot = promise.ballot();
                what = " promises ";
            }
            case AcceptedProposal vote -> {
                ballot = vote.proposal().ballot();
                what = " accepts at instance " + vote.instance() + " under ";
            }
            case Requested _ -> {
                return null;
            }
        }
        Ballot before = announced.put(node, ballot);
        changes += ballot.equals(before) ? 0 : 1;
        return before != null && ballot.compareTo(before) < 0
                ? violated(
                        announcement instanceof Promised ? "promised-lower-ballot" : "accepted-lower-ballot",
                        node + what + ballot + ", although it had already announced " + before)
                : null;
    }

    @Override
    public String evidence() {
        return "promises increased " + Counted.times(changes) + "; " + Counted.of(restarts, "restart");
    }

    @Override
    public @Nullable String notExercised() {
        return changes == 0 ? "no acceptor made a promise" : null;
    }
}
