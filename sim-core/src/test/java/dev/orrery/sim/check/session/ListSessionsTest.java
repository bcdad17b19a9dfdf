package dev.orrery.sim.check.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.CheckResult.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Session guarantees on lists, whose reads show the order of their elements. */
final class ListSessionsTest extends Sessions {

    @Test
    void listWithoutOwnAppendBreaksReadYourWrites() {
        append(0, "x", 1);
        append(1, "x", 2);
        list(2, "x", 1, 2);
        list(1, "x", 1);

        assertEquals("read-your-writes, causal", broken());
    }

    @Test
    void shorterListBreaksMonotonicReads() {
        append(0, "x", 1);
        append(1, "x", 2);
        list(2, "x", 1, 2);
        list(2, "x", 1);

        assertEquals("monotonic-reads, causal", broken());
    }

    @Test
    void swappedAppendsBreakMonotonicWrites() {
        append(0, "x", 1);
        append(0, "x", 2);
        list(1, "x", 2, 1);

        assertEquals("monotonic-writes, causal", broken());
    }

    @Test
    void appendBeforeAnElementReadEarlierContradictsThatRead() {
        append(0, "x", 1);
        list(1, "x", 1);
        append(1, "x", 2);
        history.ok(
                invoke(2, "txn", null, List.of(micro("r", "x", null))), List.of(micro("r", "x", List.of(2, 1))), now());

        assertEquals("", broken(), "the two reads contradict each other, so that nothing is known of the order");
    }

    @Test
    void listWithoutACauseBreaksCausality() {
        append(0, "x", 1);
        append(0, "x", 2);
        list(1, "x", 2);

        assertEquals("monotonic-writes, causal", broken());
    }

    @Test
    void readOfAListImpliesTheCausesOfItsElements() {
        append(0, "y", 1);
        append(0, "x", 1);
        append(1, "x", 2);
        list(2, "x", 1, 2);
        list(2, "y");

        assertEquals("causal", broken());
    }

    @Test
    void contradictoryListsAreInconclusive() {
        append(0, "x", 1);
        append(2, "x", 2);
        append(3, "x", 3);
        list(1, "x", 1, 2);
        list(1, "x", 1, 3);

        assertInconclusive("key x: no order of its elements agrees with all reads");
    }

    @Test
    void lastAppendOfATransactionCounts() {
        append(1, "y", 9);
        txn(0, List.of(micro("append", "x", 1), micro("append", "x", 2)));
        list(1, "x", 1, 2);
        list(0, "x", 1);

        assertEquals("read-your-writes, causal", broken());
    }

    @Test
    void unreadAppendIsNewerThanReadOnes() {
        append(1, "x", 1);
        list(2, "x", 1);
        append(0, "x", 2);
        list(0, "x", 1);

        assertEquals("read-your-writes, causal", broken());
        assertEquals(
                "key x: client 0 appended 2 (operation 2) and then read [1] (operation 3); but 1 is older than 2, as"
                        + " operation 1 of client 2 shows: r x [1]",
                SessionCheck.of(SessionGuarantee.READ_YOUR_WRITES)
                        .check(history)
                        .message());
    }

    @Test
    void unreadAppendIsNewerThanTheEmptyList() {
        append(0, "x", 1);
        append(0, "y", 2);
        list(0, "y");

        assertEquals("read-your-writes, causal", broken());
    }

    @Test
    void listThatIsEmptyAgainBreaksMonotonicReads() {
        append(0, "x", 1);
        append(0, "y", 2);
        list(1, "y", 2);
        list(1, "y");

        assertEquals("monotonic-reads, causal", broken());
    }

    @Test
    void listWithAllCausesPasses() {
        append(0, "x", 1);
        list(1, "x", 1);
        append(1, "x", 2);
        list(0, "x", 1, 2);

        assertEquals("", broken());
    }

    @Test
    void contradictoryListsAreIgnored() {
        append(0, "y", 9);
        append(0, "x", 1);
        append(0, "x", 2);
        list(1, "x", 1, 2);
        list(1, "x", 2, 1);
        list(1, "y", 9);

        assertEquals("", broken());
    }

    @Test
    void messageNamesAMissingAppend() {
        append(0, "y", 9);
        append(0, "x", 1);
        append(1, "x", 2);
        list(2, "x", 1, 2);
        list(1, "x", 1);

        assertEquals(
                "key x: operation 4 of client 1 read [1], although the append of 2 by operation 2 of client 1 was in its causal"
                        + " past and is not in the list",
                SessionCheck.of(SessionGuarantee.CAUSAL).check(history).message());
    }

    @Test
    void readOfANonListIsInconclusive() {
        append(0, "x", 1);
        txn(0, List.of(micro("r", "x", 1)));

        assertEquals(
                Outcome.INCONCLUSIVE,
                SessionCheck.of(SessionGuarantee.CAUSAL).check(history).outcome());
    }
}
