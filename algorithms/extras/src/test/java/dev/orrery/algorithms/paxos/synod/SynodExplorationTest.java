package dev.orrery.algorithms.paxos.synod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.Progress;
import dev.orrery.sim.check.ViolationKind;
import dev.orrery.sim.explore.Bounds;
import dev.orrery.sim.explore.Counterexample;
import dev.orrery.sim.explore.Exploration;
import dev.orrery.sim.explore.Exploration.Ending;
import dev.orrery.sim.explore.Model;
import dev.orrery.sim.explore.PathReplay;
import dev.orrery.sim.explore.Search;
import dev.orrery.sim.explore.Search.Order;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An exploration of the Synod in all orders of events. */
final class SynodExplorationTest {
    private static final Bounds QUIET = Bounds.DEFAULT.crashes(0).timers(0);

    private static Exploration explore(Model model, Bounds bounds) {
        return new Search(model, bounds, Order.BREADTH_FIRST).run(Progress.NONE);
    }

    /**
     * With one proposer, one acceptor and one client, there is a single order of messages: request, prepare, promise,
     * accept, accepted, answer. That makes 7 states with the initial one.
     */
    @Test
    void oneClientProposerAndAcceptorHaveASingleSchedule() {
        Exploration found = explore(SynodModel.of(1, 1, "none"), QUIET);
        assertEquals(Ending.EXHAUSTED, found.ending());
        assertEquals(7, found.states());
        assertEquals(6, found.steps());
    }

    /**
     * One proposer and two acceptors, counted by hand. There is 1 state before the request. The prepare request to each
     * acceptor is in flight, answered, or its answer has arrived: 3·3 states. In the last of them, both have promised and
     * the proposal is sent. Then the accept request to each acceptor is in flight, answered, or reported: 3·3 states. In
     * the last of them, the value is chosen and the answer to the client is in flight; then it arrives. In total, 1 + 9 +
     * (9 - 1) + 1, since sending the proposal is both the last of the first nine states and the first of the second nine.
     */
    @Test
    void oneProposerAndTwoAcceptorsReachTheStatesCountedByHand() {
        Exploration found = explore(SynodModel.of(1, 2, "none").withoutSymmetry(), QUIET);
        assertEquals(Ending.EXHAUSTED, found.ending());
        assertEquals(1 + 9 + 8 + 1, found.states());
    }

    @Test
    void symmetricAcceptorsAreCountedOnce() {
        // Of the 9 states of two symmetric acceptors, 6 are distinct: 1 + 6 + 5 + 1.
        assertEquals(13, explore(SynodModel.of(1, 2, "none"), QUIET).states());
    }

    @Test
    void twoProposersChooseOneValueDespiteACrashAndATimeout() {
        Exploration found =
                explore(SynodModel.of(2, 1, "none"), Bounds.DEFAULT.crashes(1).timers(1));
        assertEquals(Ending.EXHAUSTED, found.ending());
        assertEquals(List.of("agreement", "validity", "promise-monotonic"), found.pathInvariants());
    }

    @Test
    void forgetfulAcceptorAllowsTwoChosenValues() {
        Counterexample way = violation("P02", Bounds.DEFAULT.crashes(1).timers(0));
        // Two requests; two prepare requests each, with one common acceptor; its crash; two promises and two accept
        // requests each.
        assertEquals(2 + 4 + 1 + 4 + 4, way.way().size());
    }

    @Test
    void proposerThatIgnoresAcceptedValuesAllowsTwoChosenValues() {
        assertEquals(14, violation("P03", QUIET).way().size());
    }

    @Test
    void equalProposalNumbersAllowTwoChosenValues() {
        assertEquals(14, violation("P11", QUIET).way().size());
    }

    @Test
    void acceptingWithoutAPromiseIsReported() {
        Exploration found = explore(SynodModel.of(2, 3, "P01", "promise-monotonic"), QUIET);
        Counterexample way = found.counterexample();
        assertNotNull(way);
        assertEquals("promise-monotonic", way.invariant());
        assertTrue(way.message().contains("has only promised"), way::message);
    }

    private static Counterexample violation(String mutant, Bounds bounds) {
        Model model = SynodModel.of(2, 3, mutant, "agreement");
        Exploration found = explore(model, bounds);
        assertEquals(Ending.VIOLATED, found.ending());
        Counterexample way = found.counterexample();
        assertNotNull(way);
        PathReplay again = new PathReplay(model);
        again.boot();
        way.way().forEach(again::execute);
        assertEquals(
                new PathReplay.Violation("agreement", new ViolationKind("two-values-chosen"), way.message()),
                again.violation());
        return way;
    }
}
