package dev.orrery.algorithms.paxos.multi.check;

import static dev.orrery.algorithms.paxos.multi.check.Staged.ballot;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.NoOp;
import dev.orrery.algorithms.statemachine.check.AppliedMonotonic;
import dev.orrery.sim.check.Invariant;
import org.junit.jupiter.api.Test;

/** Each property, on servers that satisfy it and on servers that violate it. */
final class MultiPaxosChecksTest {

    private static Staged[] servers(Invariant invariant) {
        return new Staged[] {new Staged(1, invariant), new Staged(2, invariant), new Staged(3, invariant)};
    }

    @Test
    void sameValueMayBeChosenUnderTwoBallots() {
        Staged[] n = servers(new Agreement());
        assertNull(n[0].accepts(1, ballot(1, 1), "a").check());
        assertNull(n[1].accepts(1, ballot(1, 1), "a").check());
        assertNull(n[1].accepts(1, ballot(2, 2), "a").check());
        assertNull(n[2].accepts(1, ballot(2, 2), "a").check());
        assertNull(n[2].learns("a").check());
    }

    @Test
    void differentValuesAcceptedByTwoQuorumsViolateAgreement() {
        Staged[] n = servers(new Agreement());
        assertNull(n[0].accepts(1, ballot(1, 1), "a").check());
        assertNull(n[1].accepts(1, ballot(1, 1), "a").check());
        assertNull(n[1].accepts(1, ballot(2, 3), "b").check());
        assertEquals(
                "two values were chosen at instance 1: a under 1.n1, and b under 2.n3, which [n2, n3] have accepted",
                n[2].accepts(1, ballot(2, 3), "b").check());
    }

    @Test
    void minorityMayAcceptAnotherValue() {
        Staged[] n = servers(new Agreement());
        assertNull(n[0].accepts(1, ballot(1, 1), "a").check());
        assertNull(n[1].accepts(1, ballot(2, 2), "b").check());
        assertNull(n[2].accepts(1, ballot(2, 2), "b").check());
    }

    @Test
    void learningAValueThatIsNotChosenViolatesAgreement() {
        Staged[] n = servers(new Agreement());
        assertNull(n[0].accepts(1, ballot(1, 1), "a").check());
        assertEquals(
                "n2 considers a chosen at instance 1, but no value was chosen there",
                n[1].learns("a").check());
    }

    @Test
    void learningAnotherValueThanTheChosenOneViolatesAgreement() {
        Staged[] n = servers(new Agreement());
        assertNull(n[0].accepts(1, ballot(1, 1), "a").check());
        assertNull(n[1].accepts(1, ballot(1, 1), "a").check());
        assertEquals(
                "n3 considers b chosen at instance 1, but a was chosen under 1.n1",
                n[2].learns("b").check());
    }

    @Test
    void acceptanceCountsIfTheServerIsKilledWhileSendingIt() {
        Staged[] n = servers(new Agreement());
        assertNull(n[0].check());
        assertNull(n[0].accepts(1, ballot(1, 1), "a").killed());
        n[0].crashes(ballot(1, 1));
        assertNull(n[1].accepts(1, ballot(1, 1), "a").check());
        assertNull(n[2].learns("a").check());
    }

    @Test
    void violationIsReportedIfTheServerIsKilledMeanwhile() {
        Staged[] n = servers(new PromiseMonotonic());
        assertNull(n[0].promises(ballot(2, 1)).check());
        assertEquals(
                "n1 promises 1.n2, although it had already announced 2.n1",
                n[0].promises(ballot(1, 2)).killed());
    }

    @Test
    void commandWithoutAClientRequestViolatesValidity() {
        Staged[] n = servers(new Validity());
        assertNull(n[0].requested("a").accepts(1, ballot(1, 1), "a").check());
        assertNull(n[1].accepts(2, ballot(1, 1), NoOp.NO_OP).check());
        assertEquals(
                "n2 has accepted b at instance 3, which no client requested",
                n[1].accepts(3, ballot(1, 1), "b").check());
    }

    @Test
    void lowerPromiseViolatesPromiseMonotonic() {
        Staged[] n = servers(new PromiseMonotonic());
        assertNull(n[0].promises(ballot(2, 1)).accepts(1, ballot(2, 1), "a").check());
        assertEquals(
                "n1 accepts at instance 2 under 1.n2, although it had already announced 2.n1",
                n[0].accepts(2, ballot(1, 2), "b").check());
    }

    @Test
    void promiseForgottenInACrashViolatesPromiseMonotonic() {
        Staged[] n = servers(new PromiseMonotonic());
        assertNull(n[0].promises(ballot(2, 1)).check());
        assertNull(n[0].crashes(ballot(2, 1)).check());
        assertEquals(
                "n1 restarted with no promise, although it had already announced 2.n1",
                n[0].crashes(null).check());
    }

    @Test
    void serverThatKnowsItsDiskWasLostMayForgetPromises() {
        Staged[] n = servers(new PromiseMonotonic());
        assertNull(n[0].promises(ballot(2, 1)).check());
        assertNull(n[0].onlyLearns().crashes(null).check());
    }

    @Test
    void twoLeadersUnderOneBallotAreReported() {
        Staged[] n = servers(new OneLeaderPerBallot());
        assertNull(n[0].leads(ballot(1, 1)).check());
        assertNull(n[1].leads(ballot(1, 2)).check());
        assertEquals(
                "two leaders under ballot 1.n1: n1 and n3",
                n[2].leads(ballot(1, 1)).check());
    }

    @Test
    void secondLeadershipUnderTheSameBallotIsReported() {
        Staged[] n = servers(new OneLeaderPerBallot());
        assertNull(n[0].leads(ballot(1, 1)).check());
        assertEquals(
                "n1 is the leader of ballot 1.n1 for a second time",
                n[0].crashes(ballot(1, 1)).leads(ballot(1, 1)).check());
    }

    @Test
    void differentAppliedCommandsAreReported() {
        Staged[] n = servers(new StateMachineSafety());
        assertNull(n[0].learns("a").check());
        assertNull(n[1].learns("a").check());
        assertEquals(
                "n3 applied b at instance 1, where n1 had applied a",
                n[2].learns("b").check());
    }

    @Test
    void decreasingAppliedIndexIsReported() {
        Staged server = new Staged(1, new AppliedMonotonic());
        assertNull(server.learns("a").learns("b").check());
        assertEquals(
                "n1 had applied everything up to index 2, but now only up to 1",
                server.appliesUpTo(1).check());
    }
}
