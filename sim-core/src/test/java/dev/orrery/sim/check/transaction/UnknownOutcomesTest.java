package dev.orrery.sim.check.transaction;

import static dev.orrery.sim.check.transaction.HistoryBuilder.append;
import static dev.orrery.sim.check.transaction.HistoryBuilder.list;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.EdnReader;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Transactions that timed out, and appends that took effect in an unknown order. */
final class UnknownOutcomesTest {

    @Test
    void sessionOfAProcessContinuesAfterATimeout() throws Exception {
        History history = EdnReader.read("""
                {:process 4, :type :invoke, :f :txn, :value [[:append :a 7]]}
                {:process 4, :type :ok, :f :txn, :value [[:append :a 7]]}
                {:process 4, :type :invoke, :f :txn, :value [[:append :b 8]]}
                {:process 4, :type :info, :f :txn, :value [[:append :b 8]]}
                {:process 4, :type :invoke, :f :txn, :value [[:r :a nil]]}
                {:process 4, :type :ok, :f :txn, :value [[:r :a nil]]}
                """);

        assertEquals(List.of("serializable", "strong-read-committed"), strongest(history));
    }

    @Test
    void timedOutTransactionMayTakeEffectAfterLaterOnesOfItsSession() throws Exception {
        History history = EdnReader.read("""
                {:process 4, :type :invoke, :f :txn, :value [[:append :a 7]]}
                {:process 4, :type :info, :f :txn, :value [[:append :a 7]]}
                {:process 4, :type :invoke, :f :txn, :value [[:r :a nil]]}
                {:process 4, :type :ok, :f :txn, :value [[:r :a nil]]}
                {:process 5, :type :invoke, :f :txn, :value [[:r :a nil]]}
                {:process 5, :type :ok, :f :txn, :value [[:r :a [7]]]}
                """);

        assertEquals(List.of("strict-serializable"), strongest(history));
    }

    @Test
    void dirtyWriteWithAPossiblyAbortedTransactionDoesNotRefuteReadUncommitted() throws Exception {
        History history = new HistoryBuilder()
                .info(0, append("x", 1), append("y", 1))
                .ok(1, append("x", 2), append("y", 2))
                .ok(2, list("x", 1, 2), list("y", 2, 1))
                .history();

        assertEquals(List.of("strong-read-uncommitted"), strongest(history));
    }

    @Test
    void dirtyWriteOfCommittedTransactionsAroundAnUnknownOneRefutesReadUncommitted() throws Exception {
        History history = new HistoryBuilder()
                .ok(0, append("x", 1), append("y", 3))
                .info(1, append("x", 2))
                .ok(2, append("x", 3), append("y", 1))
                .ok(3, list("x", 1, 2, 3), list("y", 1, 3))
                .history();

        assertEquals(List.of(), strongest(history));
    }

    @Test
    void snapshotIsolationRequiresOneOfTwoAppendsToObserveTheOther() throws Exception {
        History history = new HistoryBuilder()
                .begin(0, list("x"), append("y", 1))
                .begin(1, list("y"), append("y", 2), append("x", 1))
                .commit(0, list("x"), append("y", 1))
                .commit(1, list("y"), append("y", 2), append("x", 1))
                .history();

        assertEquals(List.of("strong-read-committed"), strongest(history));
    }

    @Test
    void messageExplainsBlindAppends() throws Exception {
        History history = new HistoryBuilder()
                .begin(0, list("x"), append("y", 1))
                .begin(1, list("y"), append("y", 2), append("x", 1))
                .commit(0, list("x"), append("y", 1))
                .commit(1, list("y"), append("y", 2), append("x", 1))
                .history();

        String message = TransactionAnalysis.of(TransactionModel.LIST_APPEND, history)
                .findings()
                .get(0)
                .message();

        assertTrue(
                message.startsWith(
                        "operation 0 and operation 1 both appended to y, so one must observe the other's append, and"
                                + " operation 0 cannot, yet operation 1 did not observe operation 0's append of 1 to y\n"),
                message);
    }

    private static List<String> strongest(History history) throws Exception {
        return TransactionAnalysis.of(TransactionModel.LIST_APPEND, history).strongestLevels().stream()
                .map(IsolationLevel::name)
                .toList();
    }
}
