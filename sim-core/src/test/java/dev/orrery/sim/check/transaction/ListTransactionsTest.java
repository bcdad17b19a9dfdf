package dev.orrery.sim.check.transaction;

import static dev.orrery.sim.check.transaction.HistoryBuilder.append;
import static dev.orrery.sim.check.transaction.HistoryBuilder.list;
import static dev.orrery.sim.check.transaction.HistoryBuilder.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.transaction.inference.Finding;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.history.History;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Histories of lists: one for each anomaly, and a similar one without it. */
final class ListTransactionsTest {

    @Test
    void cycleOfWritesIsG0() {
        assertEquals(
                "G0",
                found(new HistoryBuilder()
                        .begin(0, append("x", 1), append("y", 1))
                        .begin(1, append("x", 2), append("y", 2))
                        .commit(0, append("x", 1), append("y", 1))
                        .commit(1, append("x", 2), append("y", 2))
                        .ok(2, list("x", 1, 2), list("y", 2, 1))
                        .history()));
    }

    @Test
    void writesInTheSameOrderPass() {
        assertEquals(
                "",
                found(new HistoryBuilder()
                        .ok(0, append("x", 1), append("y", 1))
                        .ok(1, append("x", 2), append("y", 2))
                        .ok(2, list("x", 1, 2), list("y", 1, 2))
                        .history()));
    }

    @Test
    void readOfAFailedAppendIsG1a() {
        assertEquals(
                "G1a",
                found(new HistoryBuilder()
                        .fail(0, append("x", 1))
                        .ok(1, list("x", 1))
                        .history()));
    }

    @Test
    void readOfAnAppendWithUnknownOutcomePasses() {
        assertEquals(
                "",
                found(new HistoryBuilder()
                        .info(0, append("x", 1))
                        .ok(1, list("x", 1))
                        .history()));
    }

    @Test
    void committedAppendAfterAFailedOneIsADirtyUpdate() {
        assertEquals(
                "G1a, dirty-update",
                found(new HistoryBuilder()
                        .fail(0, append("x", 1))
                        .ok(1, append("x", 2))
                        .ok(2, list("x", 1, 2))
                        .history()));
    }

    @Test
    void readOfHalfTheAppendsOfATransactionIsG1b() {
        History history = new HistoryBuilder()
                .begin(0, append("x", 1), append("x", 2))
                .ok(1, list("x", 1))
                .commit(0, append("x", 1), append("x", 2))
                .ok(2, list("x", 1, 2))
                .history();

        assertTrue(found(history).startsWith("G1b"), found(history));
    }

    @Test
    void transactionMayReadItsOwnIntermediateState() {
        assertEquals(
                "",
                found(new HistoryBuilder()
                        .ok(0, append("x", 1), list("x", 1), append("x", 2), list("x", 1, 2))
                        .history()));
    }

    @Test
    void circularInformationFlowIsG1c() {
        assertEquals(
                "G1c",
                found(new HistoryBuilder()
                        .begin(0, append("x", 1), read("y", null))
                        .ok(1, append("y", 2), list("x", 1))
                        .commit(0, append("x", 1), list("y", 2))
                        .history()));
    }

    @Test
    void informationFlowInOneDirectionPasses() {
        assertEquals(
                "",
                found(new HistoryBuilder()
                        .begin(0, append("x", 1), read("y", null))
                        .ok(1, append("y", 2), list("x"))
                        .commit(0, append("x", 1), list("y", 2))
                        .history()));
    }

    @Test
    void readSkewIsGSingle() {
        assertEquals(
                "G-single-item",
                found(new HistoryBuilder()
                        .begin(0, read("x", null), read("y", null))
                        .ok(1, append("x", 1), append("y", 1))
                        .commit(0, list("x"), list("y", 1))
                        .history()));
    }

    @Test
    void longForkIsACycleWithoutAdjacentAntiDependencies() {
        assertEquals("G-nonadjacent-item", found(longFork().history()));
    }

    @Test
    void writeSkewIsG2Item() {
        assertEquals(
                "G2-item",
                found(new HistoryBuilder()
                        .begin(0, read("x", null), append("y", 1))
                        .begin(1, read("y", null), append("x", 1))
                        .commit(0, list("x"), append("y", 1))
                        .commit(1, list("y"), append("x", 1))
                        .history()));
    }

    @Test
    void snapshotIsolationAllowsWriteSkewAndRepeatableReadDoesNot() throws Exception {
        TransactionAnalysis analysis = TransactionAnalysis.of(
                TransactionModel.LIST_APPEND,
                new HistoryBuilder()
                        .begin(0, read("x", null), append("y", 1))
                        .begin(1, read("y", null), append("x", 1))
                        .commit(0, list("x"), append("y", 1))
                        .commit(1, list("y"), append("x", 1))
                        .history());

        assertEquals(
                List.of("strong-snapshot-isolation"),
                analysis.strongestLevels().stream().map(IsolationLevel::name).toList());
    }

    @Test
    void sessionThatMissesItsOwnEarlierAppendIsASessionAnomaly() {
        assertEquals(
                "G-single-item-process",
                found(new HistoryBuilder()
                        .ok(0, append("x", 1))
                        .ok(0, list("x"))
                        .ok(1, list("x", 1))
                        .history()));
    }

    @Test
    void staleReadIsARealTimeAnomaly() {
        assertEquals(
                "G-single-item-realtime",
                found(new HistoryBuilder()
                        .ok(0, append("x", 1))
                        .ok(1, list("x"))
                        .history()));
    }

    @Test
    void concurrentReadMayMissAnAppend() {
        assertEquals(
                "",
                found(new HistoryBuilder()
                        .begin(0, append("x", 1))
                        .ok(1, list("x"))
                        .commit(0, append("x", 1))
                        .history()));
    }

    @Test
    void twoAppendsAfterTheSameVersionAreALostUpdate() {
        History history = new HistoryBuilder()
                .begin(0, read("x", null), append("x", 1))
                .begin(1, read("x", null), append("x", 2))
                .commit(0, list("x"), append("x", 1))
                .commit(1, list("x"), append("x", 2))
                .history();

        assertEquals("lost-update, G2-item", found(history));
    }

    @Test
    void transactionThatMissesItsOwnAppendIsAnInternalAnomaly() {
        assertEquals(
                "internal",
                found(new HistoryBuilder().ok(0, append("x", 1), list("x")).history()));
    }

    @Test
    void twoDifferentReadsInOneTransactionAreAnInternalAnomaly() {
        assertTrue(found(new HistoryBuilder()
                        .begin(0, read("x", null), read("x", null))
                        .ok(1, append("x", 1))
                        .commit(0, list("x"), list("x", 1))
                        .history())
                .startsWith("internal"));
    }

    @Test
    void readBeforeTheTransactionsOwnAppendIsAFutureRead() {
        assertTrue(
                found(new HistoryBuilder().ok(0, list("x", 1), append("x", 1)).history())
                        .startsWith("future-read"));
    }

    @Test
    void readOfAnElementNeverAppendedIsAGarbageRead() {
        assertEquals(
                "garbage-read",
                found(new HistoryBuilder()
                        .ok(0, append("x", 1))
                        .ok(1, list("x", 1, 99))
                        .history()));
    }

    @Test
    void elementReadTwiceInAListIsADuplicate() {
        assertEquals(
                "duplicate-elements",
                found(new HistoryBuilder()
                        .ok(0, append("x", 1))
                        .ok(1, list("x", 1, 1))
                        .history()));
    }

    @Test
    void readsOfWhichNeitherIsAPrefixOfTheOtherAreIncompatible() {
        assertEquals(
                "incompatible-order",
                found(new HistoryBuilder()
                        .begin(0, append("x", 1))
                        .ok(1, append("x", 2))
                        .commit(0, append("x", 1))
                        .ok(2, list("x", 1, 2))
                        .ok(2, list("x", 2, 1))
                        .history()));
    }

    @Test
    void swappedAppendsOfOneTransactionAreIncompatible() {
        assertTrue(found(new HistoryBuilder()
                        .ok(0, append("x", 1), append("x", 2))
                        .ok(1, list("x", 2, 1))
                        .history())
                .startsWith("incompatible-order"));
    }

    @Test
    void historyThatAppendsAnElementTwiceIsInconclusive() {
        CheckResult result = check(
                "serializable",
                new HistoryBuilder().ok(0, append("x", 1)).ok(1, append("x", 1)).history());

        assertEquals(Outcome.INCONCLUSIVE, result.outcome());
        assertTrue(result.message().contains("both append 1 to x"), result.message());
    }

    @Test
    void anomalyIsFoundBesideAnAmbiguousKey() {
        History history = new HistoryBuilder()
                .ok(0, append("x", 1))
                .ok(1, append("x", 1))
                .ok(0, append("y", 1))
                .ok(1, list("y"))
                .history();

        assertEquals(Outcome.FAIL, check("strict-serializable", history).outcome());
        assertEquals(Outcome.INCONCLUSIVE, check("serializable", history).outcome());
    }

    @Test
    void registerWriteDoesNotFitListAppend() {
        CheckResult result = check(
                "serializable",
                new HistoryBuilder().ok(0, HistoryBuilder.write("x", 1)).history());

        assertEquals(Outcome.INCONCLUSIVE, result.outcome());
        assertEquals(
                "this is not a history of list-append: operation 0 has w x 1 where an append or a list read is expected",
                result.message());
    }

    @Test
    void emptyHistoryIsInconclusive() {
        assertEquals(Outcome.INCONCLUSIVE, check("serializable", new History()).outcome());
    }

    @Test
    void violationIsExplainedStepByStep() {
        CheckResult result = check(
                "serializable",
                new HistoryBuilder()
                        .begin(0, read("x", null), read("y", null))
                        .ok(1, append("x", 5), append("y", 6))
                        .commit(0, list("x"), list("y", 6))
                        .history());

        assertEquals("""
                read skew (G-single-item): operation 0 observed operation 1's append of 6 to y, yet operation 0 did not \
                observe operation 1's append of 5 to x
                  T1 is operation 0 of client 0: r x [], r y [6]
                  T2 is operation 1 of client 1: append x 5, append y 6
                  T1 < T2, because T1 did not observe T2's append of 5 to x
                  however, T2 < T1, because T1 observed T2's append of 6 to y: a contradiction!
                all anomalies: G-single-item; strongest levels not refuted: strong-read-committed""", result.message());
        assertEquals(List.of(0, 1), result.operations());
    }

    private static HistoryBuilder longFork() {
        return new HistoryBuilder()
                .begin(0, append("x", 1))
                .begin(1, append("y", 1))
                .begin(2, read("x", null), read("y", null))
                .begin(3, read("x", null), read("y", null))
                .commit(0, append("x", 1))
                .commit(1, append("y", 1))
                .commit(2, list("x", 1), list("y"))
                .commit(3, list("x"), list("y", 1));
    }

    private static CheckResult check(String level, History history) {
        return TransactionCheck.of(
                        TransactionModel.LIST_APPEND,
                        IsolationLevel.named(level).orElseThrow())
                .check(history);
    }

    private static String found(History history) {
        try {
            return String.join(
                    ", ",
                    TransactionAnalysis.of(TransactionModel.LIST_APPEND, history).findings().stream()
                            .map(Finding::anomaly)
                            .map(anomaly -> anomaly.text())
                            .distinct()
                            .toList());
        } catch (MalformedTransaction malformed) {
            throw new AssertionError(malformed);
        }
    }
}
