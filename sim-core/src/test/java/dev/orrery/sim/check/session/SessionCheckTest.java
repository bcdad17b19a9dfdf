package dev.orrery.sim.check.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.history.CompareAndSet;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Session guarantees on registers: histories that violate one of them, and similar ones that violate none. */
final class SessionCheckTest extends Sessions {

    @Test
    void readOfNothingAfterAWriteBreaksReadYourWrites() {
        write(0, "x", 1);
        read(0, "x", null);

        assertEquals("read-your-writes, causal", broken());
    }

    @Test
    void readOfAnotherClientsNewerWritePasses() {
        write(0, "x", 1);
        write(1, "x", 2);
        read(0, "x", 2);

        assertEquals("", broken());
    }

    @Test
    void readOfNothingAfterAValueBreaksMonotonicReads() {
        write(0, "x", 1);
        read(1, "x", 1);
        read(1, "x", null);

        assertEquals("monotonic-reads, causal", broken());
    }

    @Test
    void alternatingReadsBreakMonotonicReads() {
        write(0, "x", 1);
        write(1, "x", 2);
        read(2, "x", 1);
        read(2, "x", 2);
        read(2, "x", 1);

        assertEquals("monotonic-reads, causal", broken());
    }

    @Test
    void sessionsThatSeeTheSameOrderPass() {
        write(0, "x", 1);
        write(1, "x", 2);
        read(2, "x", 1);
        read(2, "x", 2);
        read(3, "x", 1);
        read(3, "x", 2);

        assertEquals("", broken());
    }

    @Test
    void writesSeenInReverseBreakMonotonicWrites() {
        write(0, "x", 1);
        write(0, "x", 2);
        read(1, "x", 2);
        read(1, "x", 1);

        assertEquals(
                "monotonic-reads, monotonic-writes, causal",
                broken(),
                "one of them is violated, but it is unknown which");
    }

    @Test
    void readOfAnOverwrittenOwnWriteBreaksReadYourWrites() {
        write(0, "x", 1);
        write(0, "x", 2);
        read(0, "x", 1);

        assertEquals("read-your-writes, causal", broken());
    }

    @Test
    void readOfAnotherClientsEarlierWritePasses() {
        write(0, "x", 1);
        write(1, "x", 2);
        read(1, "x", 1);

        assertEquals("", broken(), "1 may have taken effect after 2");
    }

    @Test
    void writeSeenBeforeItsPrecedingReadBreaksWritesFollowReads() {
        write(0, "x", 1);
        read(1, "x", 1);
        write(1, "x", 2);
        read(2, "x", 2);
        read(2, "x", 1);

        assertEquals("monotonic-reads, writes-follow-reads, causal", broken());
    }

    @Test
    void effectWithoutItsCauseBreaksOnlyCausality() {
        write(0, "x", 1);
        read(1, "x", 1);
        write(1, "y", 2);
        read(2, "y", 2);
        read(2, "x", null);

        assertEquals("causal", broken());
    }

    @Test
    void effectAfterItsCausePasses() {
        write(0, "x", 1);
        read(1, "x", 1);
        write(1, "y", 2);
        read(2, "x", 1);
        read(2, "y", 2);

        assertEquals("", broken());
    }

    @Test
    void compareAndSetShowsTheOrderOfVersions() {
        write(0, "x", 1);
        history.ok(invoke(1, "cas", "x", new CompareAndSet(1, 2)), true, now());
        read(2, "x", 2);
        read(2, "x", 1);

        assertEquals("monotonic-reads, causal", broken());
    }

    @Test
    void ownWriteOfUnknownOutcomeMayBeMissing() {
        history.info(invoke(0, "write", "x", 1), "timeout", now());
        read(1, "x", null);

        assertEquals("", broken());
    }

    @Test
    void valueWrittenTwiceIsInconclusive() {
        write(0, "x", 1);
        write(0, "x", 1);
        read(0, "x", null);

        assertInconclusive("key x: operation 0 of client 0 and operation 1 of client 0 both wrote 1, so a read does not"
                + " show which write it saw");
    }

    @Test
    void messageNamesTheConflictingOperations() {
        write(0, "x", 1);
        write(0, "x", 2);
        read(1, "x", 2);
        read(1, "x", 1);
        CheckResult result = SessionCheck.of(SessionGuarantee.MONOTONIC_WRITES).check(history);

        assertEquals(
                "key x: client 0 wrote 1 (operation 0) and then wrote 2 (operation 1); but client 1 read 2 (operation 2)"
                        + " and then read 1 (operation 3); this assumes monotonic-reads",
                result.message());
        assertEquals(List.of(3, 2, 1, 0), result.operations());
    }

    @Test
    void messageNamesTheCheckedGuaranteeBeforeTheAssumedOnes() {
        write(0, "x", 1);
        write(0, "x", 2);
        read(1, "x", 2);
        write(1, "x", 3);
        read(2, "x", 3);
        read(2, "x", 1);

        assertEquals(
                "key x: client 2 read 3 (operation 4) and then read 1 (operation 5); but client 0 wrote 1 (operation 0) and"
                        + " then wrote 2 (operation 1); but client 1 read 2 (operation 2) and then wrote 3 (operation 3);"
                        + " this assumes monotonic-writes and writes-follow-reads",
                SessionCheck.of(SessionGuarantee.MONOTONIC_READS).check(history).message());
    }

    @Test
    void witnessGivesTheOrderOfVersions() {
        placed(1, write(0, "x", 1));
        placed(2, write(1, "x", 2));
        placed(3, write(1, "x", 3));
        placed(3, read(2, "x", 3));
        placed(1, read(2, "x", 1));

        assertEquals("monotonic-reads, causal", broken());
        assertEquals(
                "key x: client 2 read 3 (operation 3) and then read 1 (operation 4); but 1 is older than 3, according"
                        + " to the system",
                SessionCheck.of(SessionGuarantee.MONOTONIC_READS).check(history).message());
        assertEquals(
                Outcome.PASS,
                SessionCheck.of(SessionGuarantee.MONOTONIC_READS)
                        .check(history, Witness.NONE)
                        .outcome());
    }

    @Test
    void witnessThatContradictsReadsIsIgnored() {
        placed(1, write(0, "x", 1));
        placed(2, write(1, "x", 2));
        placed(3, read(2, "x", 2));
        placed(4, read(2, "x", 1));

        assertEquals("", broken());
    }

    @Test
    void incompleteWitnessIsIgnored() {
        placed(1, write(0, "x", 1));
        placed(2, write(1, "x", 2));
        write(1, "x", 3);
        placed(2, read(2, "x", 2));
        placed(1, read(2, "x", 1));

        assertEquals("", broken());
    }

    @Test
    void messageNamesAMissingCause() {
        write(0, "x", 1);
        read(1, "x", 1);
        write(1, "y", 2);
        read(2, "y", 2);
        read(2, "x", null);

        assertEquals(
                "key x: operation 4 of client 2 read nil, although the write of 1 by operation 0 of client 0 was in its causal past and"
                        + " came after what it read",
                SessionCheck.of(SessionGuarantee.CAUSAL).check(history).message());
    }

    @Test
    void readBeforeItsCauseIsACycle() {
        write(3, "z", 5);
        read(0, "y", 2);
        write(0, "x", 1);
        read(1, "x", 1);
        write(1, "y", 2);
        CheckResult result = SessionCheck.of(SessionGuarantee.CAUSAL).check(history);

        assertEquals("causal", broken());
        assertEquals(
                "operation 1 of client 0 read a value that was not written until after the read: the causal order has a cycle",
                result.message());
        assertEquals(List.of(1, 2, 3, 4), result.operations());
    }

    @Test
    void messageNamesTheInitialValueOfTheRightKey() {
        write(0, "x", 1);
        write(0, "y", 2);
        read(0, "y", null);

        assertEquals(
                "key y: client 0 wrote 2 (operation 1) and then read nil (operation 2); but nil, the initial"
                        + " value, is older than 2",
                SessionCheck.of(SessionGuarantee.READ_YOUR_WRITES)
                        .check(history)
                        .message());
    }

    @Test
    void keyWithAValueWrittenTwiceIsIgnored() {
        write(0, "x", 1);
        read(1, "x", 1);
        write(1, "x", 2);
        read(1, "x", 2);
        write(0, "x", 1);
        read(1, "x", 1);

        assertEquals("", broken());
    }

    @Test
    void keyToWhichNilWasWrittenIsIgnored() {
        write(0, "x", 1);
        write(0, "x", null);
        read(1, "x", 1);
        read(1, "x", null);

        assertEquals("", broken());
    }

    @Test
    void compareAndSetOfAValueNeverWrittenBreaksAllGuarantees() {
        write(0, "x", 1);
        history.ok(invoke(1, "cas", "x", new CompareAndSet(7, 2)), true, now());

        assertEquals("read-your-writes, monotonic-reads, monotonic-writes, writes-follow-reads, causal", broken());
    }

    @Test
    void valueOverwrittenInItsTransactionMustNotBeReadLater() {
        txn(0, List.of(micro("w", "x", 1), micro("w", "x", 2)));
        read(0, "x", 1);

        assertEquals("read-your-writes, causal", broken());
    }

    @Test
    void transactionReadsItsOwnWrites() {
        txn(0, List.of(micro("w", "x", 1), micro("r", "x", 1)));

        assertEquals("", broken());
    }

    @Test
    void historyOfAQueueIsInconclusive() {
        history.ok(invoke(0, "enqueue", "x", 1), null, now());
        CheckResult result = SessionCheck.of(SessionGuarantee.CAUSAL).check(history);

        assertEquals(Outcome.INCONCLUSIVE, result.outcome());
        assertEquals(
                "this check supports only lists and registers: operation 0 is enqueue, which is not a"
                        + " transaction on lists or registers",
                result.message());
    }

    @Test
    void historyOfRegistersAndListsIsInconclusive() {
        append(0, "x", 1);
        txn(0, List.of(micro("w", "y", 1)));

        assertEquals(
                Outcome.INCONCLUSIVE,
                SessionCheck.of(SessionGuarantee.CAUSAL).check(history).outcome());
    }

    @Test
    void guaranteeNamesIgnoreCase() {
        for (String name : SessionGuarantee.names()) {
            SessionGuarantee guarantee =
                    SessionGuarantee.named(name.toUpperCase(Locale.ROOT)).orElseThrow();

            assertEquals(name, guarantee.text());
            assertEquals(name, SessionCheck.of(guarantee).name());
        }
        assertEquals(SessionGuarantee.values().length, SessionGuarantee.names().size());
    }

    @Test
    void everyGuaranteeIsAProvidedCheck() {
        write(0, "x", 1);
        read(0, "x", null);

        for (Check check : new SessionCheckProvider().checks()) {
            SessionGuarantee guarantee = SessionGuarantee.named(check.name()).orElseThrow();
            CheckResult result = ((Check.OnHistory) check).make().get().check(history);

            assertTrue(check.description().startsWith(guarantee.description()), check.name());
            assertEquals(SessionCheck.of(guarantee).check(history).outcome(), result.outcome(), check.name());
        }
        assertEquals(
                SessionGuarantee.values().length,
                new SessionCheckProvider().checks().size());
    }

    @Test
    void emptyHistoryIsInconclusive() {
        for (SessionGuarantee guarantee : SessionGuarantee.values()) {
            assertEquals(
                    Outcome.INCONCLUSIVE,
                    SessionCheck.of(guarantee).check(history).outcome());
        }
    }
}
