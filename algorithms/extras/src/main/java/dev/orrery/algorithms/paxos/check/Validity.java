package dev.orrery.algorithms.paxos.check;

import dev.orrery.algorithms.paxos.PaxosState;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.explore.Fingerprint;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Only a value that has been proposed may be chosen (§2.1): acceptors accept only values that a client has requested. */
public final class Validity extends PaxosInvariant {
    private final List<Object> proposed = new ArrayList<>();
    private boolean hasVotes;

    @Override
    public String name() {
        return "validity";
    }

    @Override
    @Nullable
    String check(NodeId node, PaxosState state) {
        Object wanted = state.proposing();
        if (wanted != null && !proposed.contains(wanted)) {
            proposed.add(wanted);
        }
        for (Proposal accepted : state.votes()) {
            hasVotes = true;
            if (!proposed.contains(accepted.value())) {
                return node + " has accepted " + accepted.value() + ", which no client has proposed";
            }
        }
        return null;
    }

    @Override
    public void fingerprint(Fingerprint into) {
        into.unordered(proposed, Fingerprint::value);
    }

    @Override
    public String evidence() {
        return Counted.of(proposed.size(), "value was", "values were") + " proposed";
    }

    @Override
    public @Nullable String notExercised() {
        return hasVotes ? null : "no acceptor accepted a value";
    }
}
