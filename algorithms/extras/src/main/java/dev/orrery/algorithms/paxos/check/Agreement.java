package dev.orrery.algorithms.paxos.check;

import dev.orrery.algorithms.paxos.PaxosState;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.explore.Fingerprint;
import dev.orrery.sim.node.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The agreement invariant of Paxos: only a single value is chosen, and a process never learns that a value has been chosen unless it
 * actually has been (§2.1). A value is chosen once a majority of acceptors has accepted the same proposal, even if they did so at different
 * times or have since accepted another proposal.
 */
public final class Agreement extends PaxosInvariant {
    /** The acceptors of each proposal. */
    private final Map<Proposal, Set<NodeId>> proposals = new LinkedHashMap<>();

    private @Nullable Proposal chosen;
    private long learned;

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
            return violated(
                    "unchosen-value-learned",
                    node + " has learned that " + value + " was chosen, but no value was chosen");
        }
        return value.equals(chosen.value())
                ? null
                : violated(
                        "wrong-value-learned",
                        node + " has learned that " + value + " was chosen, but " + chosen.value()
                                + " was actually chosen");
    }

    private @Nullable String vote(NodeId acceptor, Proposal proposal, int quorum) {
        Set<NodeId> acceptors = proposals.computeIfAbsent(proposal, first -> new TreeSet<>());
        if (!acceptors.add(acceptor) || acceptors.size() < quorum) {
            return null;
        }
        if (chosen == null) {
            chosen = proposal;
        }
        return Objects.equals(chosen.value(), proposal.value())
                ? null
                : violated(
                        "two-values-chosen",
                        "two values were chosen: " + chosen.value() + " by proposal " + chosen.ballot() + ", and "
                                + proposal.value() + " by proposal " + proposal.ballot() + ", which " + acceptors
                                + " have accepted");
    }

    @Override
    public void fingerprint(Fingerprint into) {
        into.value(chosen == null ? null : chosen.value());
        into.unordered(
                proposals.entrySet(),
                (print, votes) -> print.value(votes.getKey()).unordered(votes.getValue(), Fingerprint::value));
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
