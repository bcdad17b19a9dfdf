package dev.orrery.algorithms.paxos.check;

import dev.orrery.algorithms.paxos.AcceptorState;
import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.PaxosState;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.explore.Fingerprint;
import dev.orrery.sim.node.NodeId;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The ballots of an acceptor's promise and of its accepted proposal never decrease, even across a crash, and the promise is at
 * least as high as the accepted proposal (§2.2, P1a; §2.5).
 */
public final class PromiseMonotonic extends PaxosInvariant {
    private final Map<NodeId, AcceptorState> last = new TreeMap<>();
    private long changes;

    @Override
    public String name() {
        return "promise-monotonic";
    }

    @Override
    @Nullable
    String check(NodeId node, PaxosState agent) {
        AcceptorState state = agent.acceptor();
        if (state == null) {
            return null;
        }
        AcceptorState before = last.put(node, state);
        if (before == null || before.equals(state)) {
            return null;
        }
        changes++;
        if (less(state.promised(), before.promised())) {
            return violated(
                    "promise-decreased",
                    node + " had promised " + before.promised() + ", but now has " + words(state.promised()));
        }
        if (less(ballot(state), ballot(before))) {
            return violated(
                    "accepted-proposal-decreased",
                    node + " had accepted proposal " + ballot(before) + ", but now has " + words(ballot(state)));
        }
        return less(state.promised(), ballot(state))
                ? violated(
                        "accepted-above-promise",
                        node + " has accepted proposal " + ballot(state) + ", but has only promised "
                                + state.promised())
                : null;
    }

    private static @Nullable Ballot ballot(AcceptorState state) {
        Proposal accepted = state.accepted();
        return accepted == null ? null : accepted.ballot();
    }

    private static boolean less(@Nullable Ballot ballot, @Nullable Ballot other) {
        return other != null && (ballot == null || ballot.compareTo(other) < 0);
    }

    private static String words(@Nullable Ballot ballot) {
        return ballot == null ? "nothing" : ballot.toString();
    }

    /** Adds each acceptor's last state, which equals its current or recovered one unless this invariant is violated. */
    @Override
    public void fingerprint(Fingerprint into) {
        into.map(last);
    }

    @Override
    public String evidence() {
        return "promises and accepted proposals changed " + Counted.times(changes);
    }

    @Override
    public @Nullable String notExercised() {
        return changes == 0 ? "no acceptor made a promise" : null;
    }
}
