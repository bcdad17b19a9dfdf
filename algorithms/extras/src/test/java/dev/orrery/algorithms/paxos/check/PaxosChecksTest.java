package dev.orrery.algorithms.paxos.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.orrery.algorithms.paxos.AcceptorState;
import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.PaxosState;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The checks of three acceptors and a learner, some of which are killed during a handler. */
final class PaxosChecksTest {
    private static final NodeId LEARNER = new NodeId(0, "n1");
    private static final NodeId FIRST = new NodeId(1, "n2");
    private static final NodeId SECOND = new NodeId(2, "n3");
    private static final NodeId THIRD = new NodeId(3, "n4");
    private static final Ballot LOW = new Ballot(1, LEARNER);
    private static final Ballot HIGH = new Ballot(2, LEARNER);

    private record Staged(
            @Nullable AcceptorState acceptor,
            List<Proposal> votes,
            @Nullable Object proposing,
            @Nullable Object learned)
            implements Process, PaxosState {
        Staged(@Nullable AcceptorState acceptor, @Nullable Object proposing, @Nullable Object learned) {
            this(
                    acceptor,
                    acceptor == null || acceptor.accepted() == null ? List.of() : List.of(acceptor.accepted()),
                    proposing,
                    learned);
        }

        static Staged acceptor(AcceptorState state) {
            return new Staged(state, null, null);
        }

        static Staged accepted(Ballot ballot, Object value) {
            return acceptor(new AcceptorState(ballot, new Proposal(ballot, value)));
        }

        @Override
        public int quorum() {
            return 2;
        }

        @Override
        public void start() {}

        @Override
        public void receive(NodeId from, Message message) {}
    }

    @Test
    void minorityCannotChooseAValueEvenIfTheOthersNeverBooted() {
        Agreement agreement = new Agreement();
        assertNull(agreement.afterEvent(FIRST, Staged.accepted(LOW, 1L)));
        assertNull(agreement.afterEvent(SECOND, Staged.accepted(HIGH, 2L)));
        assertNull(agreement.afterEvent(THIRD, Staged.accepted(HIGH, 2L)));
    }

    @Test
    void secondChosenValueIsReportedIfOneSyncConfirmsBothAcceptances() {
        Agreement agreement = new Agreement();
        Proposal later = new Proposal(HIGH, 2L);
        Staged both = new Staged(new AcceptorState(HIGH, later), List.of(new Proposal(LOW, 1L), later), null, null);
        assertNull(agreement.afterEvent(FIRST, Staged.accepted(LOW, 1L)));
        assertNull(agreement.afterEvent(THIRD, Staged.accepted(HIGH, 2L)));
        assertEquals(
                "two values were chosen: 1 by proposal 1.n1, and 2 by proposal 2.n1, which [n3, n4] have accepted",
                agreement.afterEvent(SECOND, both));
    }

    @Test
    void acceptancesCountIfAllAcceptorsAreKilledWhileReportingThem() {
        Agreement agreement = new Agreement();
        assertNull(agreement.ending(FIRST, Staged.accepted(LOW, 2L)));
        assertNull(agreement.ending(SECOND, Staged.accepted(LOW, 2L)));
        assertNull(agreement.afterEvent(LEARNER, new Staged(null, null, 2L)));
    }

    @Test
    void secondChosenValueIsReportedIfTheLastAcceptorIsKilledMeanwhile() {
        Agreement agreement = new Agreement();
        assertNull(agreement.afterEvent(FIRST, Staged.accepted(LOW, 1L)));
        assertNull(agreement.afterEvent(SECOND, Staged.accepted(LOW, 1L)));
        assertNull(agreement.afterEvent(SECOND, Staged.accepted(HIGH, 2L)));
        assertEquals(
                "two values were chosen: 1 by proposal 1.n1, and 2 by proposal 2.n1, which [n3, n4] have accepted",
                agreement.ending(THIRD, Staged.accepted(HIGH, 2L)));
    }

    @Test
    void valueOfAProposerKilledWhileProposingIsValid() {
        Invariant validity = new Validity();
        assertNull(validity.ending(LEARNER, new Staged(null, 2L, null)));
        assertNull(validity.afterEvent(FIRST, Staged.accepted(LOW, 2L)));
    }

    @Test
    void promiseCountsIfTheAcceptorIsKilledWhileSendingIt() {
        Invariant monotonic = new PromiseMonotonic();
        assertNull(monotonic.ending(FIRST, Staged.acceptor(new AcceptorState(HIGH, null))));
        assertEquals(
                "n2 had promised 2.n1, but now has 1.n1",
                monotonic.afterEvent(FIRST, Staged.acceptor(new AcceptorState(LOW, null))));
    }

    @Test
    void valueThatNoClientProposedViolatesValidity() {
        assertEquals(
                "n2 has accepted 1, which no client has proposed",
                new Validity().afterEvent(FIRST, Staged.accepted(LOW, 1L)));
    }
}
