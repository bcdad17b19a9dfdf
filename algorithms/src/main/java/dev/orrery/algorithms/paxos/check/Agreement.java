package dev.orrery.algorithms.paxos.check;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.algorithms.paxos.PaxosState;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.explore.Fingerprint;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The agreement invariant of Paxos: only a single value is chosen, and a process never learns that a value has been chosen unless it
 * actually has been (§2.1). A value is chosen once a majority of acceptors has accepted the same proposal, even if they did so at different
 * times or have since accepted another proposal.
 */
@API(status = STABLE, since = "0.1.0")
public final class Agreement extends PaxosInvariant {
    private final List<Votes> proposals = new ArrayList<>();
    private @Nullable Proposal chosen;
    private long learned;

    /** The acceptors of a proposal. */
    private record Votes(Proposal proposal, Set<NodeId> acceptors) {}

    @Override
    public String name() {
        return "agreement";
    }

    @Override
    @Nullable
    String check(NodeId node, PaxosState state) {
        for (Proposal accepted : state.votes()) {
            String violation = vote(node, accepted, state.quorum());
            if (violation != null) {
                return violation;
            }
        }
        Object value = state.learned();
        if (value == null) {
            return null;
        }
        learned++;
        if (chosen == null) {
            return node + " has learned that " + value + " was chosen, but no value was chosen";
        }
        return value.equals(chosen.value())
                ? null
                : node + " has learned that " + value + " was chosen, but " + chosen.value() + " was actually chosen";
    }

    private @Nullable String vote(NodeId acceptor, Proposal proposal, int quorum) {
        Votes votes = votes(proposal);
        if (!votes.acceptors().add(acceptor) || votes.acceptors().size() < quorum) {
            return null;
        }
        if (chosen == null) {
            chosen = proposal;
        }
        return Objects.equals(chosen.value(), proposal.value())
                ? null
                : "two values were chosen: " + chosen.value() + " by proposal " + chosen.ballot() + ", and "
                        + proposal.value() + " by proposal " + proposal.ballot() + ", which " + votes.acceptors()
                        + " have accepted";
    }

    private Votes votes(Proposal proposal) {
        for (Votes votes : proposals) {
            if (votes.proposal().equals(proposal)) {
                return votes;
            }
        }
        Votes fresh = new Votes(proposal, new TreeSet<>());
        proposals.add(fresh);
        return fresh;
    }

    @Override
    public void fingerprint(Fingerprint into) {
        into.value(chosen == null ? null : chosen.value());
        into.unordered(
                proposals,
                (print, votes) -> print.value(votes.proposal()).unordered(votes.acceptors(), Fingerprint::value));
    }

    @Override
    public String evidence() {
        return Counted.of(proposals.size(), "proposal was", "proposals were")
                + " accepted by at least one acceptor; learned values were checked " + Counted.times(learned);
    }

    @Override
    public @Nullable String notExercised() {
        return chosen == null ? "no value was chosen" : null;
    }
}
