package dev.orrery.algorithms.paxos.multi.check;

import dev.orrery.algorithms.paxos.multi.Journal.Announcement;
import dev.orrery.algorithms.paxos.multi.Journal.Announcement.AcceptedProposal;
import dev.orrery.algorithms.paxos.multi.Journal.Announcement.Promised;
import dev.orrery.algorithms.paxos.multi.Journal.Announcement.Requested;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.NoOp;
import dev.orrery.algorithms.paxos.multi.MultiPaxosState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Only a value that has been proposed may be chosen (§2.1): acceptors accept only clients' commands and no-ops. */
public final class Validity extends AnnouncementInvariant {
    private final Set<Object> requested = new LinkedHashSet<>();
    private boolean hasVotes;

    @Override
    public String name() {
        return "validity";
    }

    @Override
    @Nullable
    String check(NodeId node, MultiPaxosState server, Announcement announcement) {
        hasVotes |= announcement instanceof AcceptedProposal;
        switch (announcement) {
            case Requested request -> requested.add(request.value());
            case AcceptedProposal vote
            when vote.proposal().value() != NoOp.NO_OP
                    && !requested.contains(vote.proposal().value()) -> {
                return node + " has accepted " + vote.proposal().value() + " at instance " + vote.instance()
                        + ", which no client requested";
            }
            case AcceptedProposal _, Promised _ -> {}
        }
        return null;
    }

    @Override
    public String evidence() {
        return "clients requested " + Counted.of(requested.size(), "command");
    }

    @Override
    public @Nullable String notExercised() {
        return hasVotes ? null : "no acceptor accepted a value";
    }
}
