package dev.orrery.sim.check.eventual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.EdnReader;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventualCheckTest {
    private static final String ADDED = ok(0, "add", "1") + ok(0, "add", "2") + ok(0, "add", "3");

    @Test
    void staleReadBeforeTheFinalOneIsAllowed() {
        assertOutcome(Outcome.PASS, EventualCheck.ofSets(), ADDED + ok(1, "read", "[]") + last(1, "[1 2 3]"));
    }

    @Test
    void finalReadWithoutAcknowledgedElementsNamesThem() {
        CheckResult result = check(EventualCheck.ofSets(), ADDED + last(1, "[2]"));

        assertSentence(
                "the final read #3 by client 1 is missing 1 and 3, although add #0 by client 0 had been"
                        + " acknowledged before it started",
                result);
        assertEquals(List.of(3, 0, 2), result.operations());
        assertEquals(Anomaly.LOST_VALUE, explanation(result).anomaly());
    }

    @Test
    void everyFinalReadCounts() {
        assertOutcome(Outcome.FAIL, EventualCheck.ofSets(), ADDED + last(1, "[1]") + last(2, "[1 2 3]"));
    }

    @Test
    void withoutMarksOnlyTheLastReadCounts() {
        assertOutcome(Outcome.PASS, EventualCheck.ofSets(), ADDED + ok(1, "read", "[1]") + ok(2, "read", "[1 2 3]"));
        assertOutcome(Outcome.FAIL, EventualCheck.ofSets(), ADDED + ok(1, "read", "[1 2 3]") + ok(2, "read", "[1]"));
    }

    @ParameterizedTest
    @CsvSource({"[1 2 3], FAIL", "[1 2 3 4], PASS"})
    void elementThatAReadReturnedCountsAsAcknowledged(String end, Outcome expected) {
        assertOutcome(
                expected,
                EventualCheck.ofSets(),
                ADDED + unknown(2, "add", "4") + ok(1, "read", "[4]") + ok(1, "read", end));
    }

    @Test
    void elementThatNoReadReturnedMayBeMissingIfItsOutcomeIsUnknown() {
        assertOutcome(Outcome.PASS, EventualCheck.ofSets(), ADDED + unknown(2, "add", "4") + last(1, "[1 2 3]"));
    }

    @Test
    void removedElementMayBeMissingAlthoughAStaleReadReturnedIt() {
        assertOutcome(
                Outcome.PASS,
                EventualCheck.ofSets(),
                ADDED + ok(1, "remove", "3") + ok(1, "read", "[3]") + last(1, "[1 2]"));
    }

    @Test
    void finalReadsMayDifferByAnAcknowledgedChangeBetweenThem() {
        assertOutcome(
                Outcome.PASS,
                EventualCheck.ofSets(),
                ADDED + last(1, "[1 2 3]") + ok(1, "add", "4") + last(1, "[1 2 3 4]"));
    }

    @ParameterizedTest
    @CsvSource({"-5, PASS", "-4, FAIL"})
    void counterMayReadNilOnlyInsteadOfZero(String change, Outcome expected) {
        assertOutcome(
                expected,
                EventualCheck.ofCounters(),
                ok(0, "add", "5") + ok(0, "add", change) + last(1, "nil") + last(2, "nil"));
    }

    @Test
    void finalReadsOfNilAndZeroAgree() {
        assertOutcome(Outcome.PASS, EventualCheck.ofCounters(), last(1, "nil") + last(2, "0"));
    }

    @ParameterizedTest
    @CsvSource({"2, PASS", "1, FAIL"})
    void incrementThatReturnsTheCountIsPartOfTheSum(String end, Outcome expected) {
        String increment = "{:process 0 :type :invoke :f :incr}{:process 0 :type :ok :f :incr :value %d}";

        assertOutcome(
                expected, EventualCheck.ofCounters(), increment.formatted(1) + increment.formatted(2) + last(1, end));
    }

    @ParameterizedTest
    @CsvSource({"[1 2], PASS", "[2], INCONCLUSIVE", "[], FAIL"})
    void valueThatAnUnknownDequeueMayHaveTakenIsNotDelivered(String drained, Outcome expected) {
        assertOutcome(
                expected,
                EventualCheck.ofQueues(),
                ok(0, "enqueue", "1") + ok(0, "enqueue", "2") + unknown(2, "dequeue", "nil") + ok(1, "drain", drained));
    }

    @Test
    void lastReadAmongAdditionsProvesNoLoss() {
        assertOutcome(Outcome.INCONCLUSIVE, EventualCheck.ofSets(), ADDED + ok(1, "read", "[]") + ok(0, "add", "4"));
    }

    @Test
    void elementThatWasNeverAdded() {
        assertSentence(
                "read #3 by client 1 contains 8 and 9, which no operation added",
                check(EventualCheck.ofSets(), ADDED + ok(1, "read", "[1 8 9]") + last(1, "[1 2 3]")));
    }

    @Test
    void setThatWasNeverReadIsInconclusive() {
        assertOutcome(Outcome.INCONCLUSIVE, EventualCheck.ofSets(), ADDED);
    }

    @Test
    void counterMayIncludeAdditionsOfUnknownOutcome() {
        String adds = ok(0, "add", "5") + "{:process 2 :type :invoke :f :add :value 3}";

        assertOutcome(Outcome.PASS, EventualCheck.ofCounters(), adds + last(1, "5"));
        assertOutcome(Outcome.PASS, EventualCheck.ofCounters(), adds + last(1, "8"));
        assertOutcome(Outcome.INCONCLUSIVE, EventualCheck.ofCounters(), adds + last(1, "5") + last(1, "8"));
        assertSentence(
                "the final read #2 by client 1 returned 6, although the acknowledged changes add up to"
                        + " 5, and with the changes of unknown outcome the count can only be 5 or 8",
                check(EventualCheck.ofCounters(), adds + last(1, "6")));
    }

    @Test
    void queueDeliversInAnyOrderAndMoreThanOnce() {
        String enqueued = ok(0, "enqueue", "1") + ok(0, "enqueue", "2");

        assertOutcome(
                Outcome.PASS, EventualCheck.ofQueues(), enqueued + ok(1, "dequeue", "2") + ok(1, "drain", "[2 1]"));
        assertSentence(
                "1 was never dequeued, although enqueue #0 by client 0 was acknowledged, and drain #2 by"
                        + " client 1 found the queue empty at the end",
                check(EventualCheck.ofQueues(), enqueued + ok(1, "drain", "[2]")));
        assertOutcome(Outcome.INCONCLUSIVE, EventualCheck.ofQueues(), enqueued + ok(1, "dequeue", "2"));
    }

    @Test
    void identifierGivenOutTwiceNamesBothClients() {
        assertSentence(
                "7 was generated twice, for generate #0 by client 0 and generate #2 by client 1",
                check(
                        EventualCheck.ofIdentifiers(),
                        ok(0, "generate", "7") + ok(0, "generate", "8") + ok(1, "generate", "7")));
    }

    @Test
    void earliestDuplicateShowsTheViolation() {
        String history =
                ok(0, "generate", "7") + ok(0, "generate", "8") + ok(1, "generate", "8") + ok(1, "generate", "7");

        assertEquals(
                List.of(2, 1), check(EventualCheck.ofIdentifiers(), history).operations());
    }

    @Test
    void pollThatSkipsAMessage() {
        String sent = sent(0, 10) + sent(1, 11) + sent(2, 12);

        assertOutcome(Outcome.PASS, EventualCheck.ofLogs(), sent + polled(1, "[0 10] [1 11]") + polled(1, "[2 12]"));
        assertSentence(
                "poll #4 by client 1 returned offset 2 of log k after poll #3 had returned offset 0, so it skipped 11 at"
                        + " offset 1",
                check(
                        EventualCheck.ofLogs(),
                        sent + polled(1, "[0 10]") + polled(1, "[2 12]") + polled(2, "[0 10] [1 11] [2 12]")));
    }

    @Test
    void clientThatChoosesOtherLogsMayBeginAnywhereInThem() {
        String sent = sent(0, 10) + sent(1, 11);
        String again = polled(1, "[0 10] [1 11]")
                + ok(1, "assign", "[\"other\"]")
                + ok(1, "assign", "[\"k\"]")
                + polled(1, "[0 10] [1 11]");

        assertOutcome(Outcome.PASS, EventualCheck.ofLogs(), sent + again);
        assertOutcome(Outcome.FAIL, EventualCheck.ofLogs(), sent + again.replace("\"other\"", "\"k\""));
    }

    @Test
    void messageThatWasNeverPolledIsLostIfAnEmptyPollFollows() {
        String sent = sent(0, 10) + polled(1, "[0 10]") + sent(1, 11);

        assertOutcome(Outcome.INCONCLUSIVE, EventualCheck.ofLogs(), sent);
        assertSentence(
                "11 in log k was never polled, although send #2 by client 0 had been acknowledged before poll #3 by client 1,"
                        + " which found nothing more",
                check(EventualCheck.ofLogs(), sent + polled(1, "")));
    }

    @Test
    void operationOfAnotherObjectIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> check(EventualCheck.ofSets(), ok(0, "write", "1")));
    }

    private static String sent(int offset, int value) {
        return "{:process 0 :type :invoke :f :send :value [[:send \"k\" " + value + "]]}"
                + "{:process 0 :type :ok :f :send :value [[:send \"k\" [" + offset + " " + value + "]]]}";
    }

    private static String polled(int process, String messages) {
        return "{:process " + process + " :type :invoke :f :poll :value [[:poll]]}{:process " + process
                + " :type :ok :f :poll :value [[:poll {\"k\" [" + messages + "]}]]}";
    }

    private static String ok(int process, String f, String value) {
        boolean asks = List.of("read", "dequeue", "drain", "generate").contains(f);
        return "{:process " + process + " :type :invoke :f :" + f + " :value " + (asks ? "nil" : value) + "}"
                + "{:process " + process + " :type :ok :f :" + f + " :value " + value + "}";
    }

    private static String unknown(int process, String f, String value) {
        return ok(process, f, value).replace(":ok", ":info");
    }

    private static String last(int process, String answer) {
        return ok(process, "read", answer).replace("}", " :final? true}");
    }

    private static void assertOutcome(Outcome expected, EventualCheck check, String history) {
        CheckResult result = check(check, history);
        assertEquals(expected, result.outcome(), result.message());
    }

    private static void assertSentence(String expected, CheckResult result) {
        assertTrue(result.outcome() == Outcome.FAIL, result.message());
        assertEquals(expected, explanation(result).sentence());
    }

    private static Explanation explanation(CheckResult result) {
        return (Explanation) java.util.Objects.requireNonNull(result.certificate());
    }

    private static CheckResult check(EventualCheck check, String text) {
        try {
            History history = EdnReader.read(text);
            return check.check(history);
        } catch (UnreadableHistoryException wrong) {
            throw new AssertionError(wrong);
        }
    }
}
