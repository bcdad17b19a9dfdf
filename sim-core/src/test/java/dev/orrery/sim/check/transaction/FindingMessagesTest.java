package dev.orrery.sim.check.transaction;

import static dev.orrery.sim.check.transaction.HistoryBuilder.append;
import static dev.orrery.sim.check.transaction.HistoryBuilder.list;
import static dev.orrery.sim.check.transaction.HistoryBuilder.read;
import static dev.orrery.sim.check.transaction.HistoryBuilder.write;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.history.History;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The messages of all anomalies that are not cycles. */
final class FindingMessagesTest {

    @Test
    void abortedReadNamesReaderAndFailedTransaction() {
        assertReported(
                "operation 1 of client 1 read x as [1], where 1 was appended by operation 0 of client 0, which failed",
                TransactionModel.LIST_APPEND,
                new HistoryBuilder().fail(0, append("x", 1)).ok(1, list("x", 1)));
        assertReported(
                "operation 1 of client 1 read x as 1, written by operation 0 of client 0, which failed",
                TransactionModel.RW_REGISTER,
                new HistoryBuilder().fail(0, write("x", 1)).ok(1, read("x", 1)));
    }

    @Test
    void intermediateReadNamesReaderAndWriter() {
        assertReported(
                "operation 1 of client 1 read x as [1], without the elements that operation 0 of client 0 appended after 1",
                TransactionModel.LIST_APPEND,
                new HistoryBuilder().ok(0, append("x", 1), append("x", 2)).ok(1, list("x", 1)));
        assertReported(
                "operation 1 of client 1 read x as 1, a value that operation 0 of client 0 wrote and then overwrote itself",
                TransactionModel.RW_REGISTER,
                new HistoryBuilder().ok(0, write("x", 1), write("x", 2)).ok(1, read("x", 1)));
    }

    @Test
    void dirtyUpdateNamesBothTransactions() {
        assertReported(
                "operation 1 of client 1 appended 2 to x after 1 from operation 0 of client 0, which"
                        + " failed: operation 2 of client 2 read x as [1 2]",
                TransactionModel.LIST_APPEND,
                new HistoryBuilder()
                        .fail(0, append("x", 1))
                        .ok(1, append("x", 2))
                        .ok(2, list("x", 1, 2)));
        assertReported(
                "operation 1 of client 1 read x as 1, written by operation 0 of client 0, which failed, and then wrote 2",
                TransactionModel.RW_REGISTER,
                new HistoryBuilder().fail(0, write("x", 1)).ok(1, read("x", 1), write("x", 2)));
    }

    @Test
    void readOfAValueNeverWrittenNamesTheValue() {
        assertReported(
                "operation 1 of client 1 read x as [1 9], but 9 was never appended",
                TransactionModel.LIST_APPEND,
                new HistoryBuilder().ok(0, append("x", 1)).ok(1, list("x", 1, 9)));
        assertReported(
                "operation 0 of client 0 read x as 7, which was never written",
                TransactionModel.RW_REGISTER,
                new HistoryBuilder().ok(0, read("x", 7)));
    }

    @Test
    void duplicateAndMisplacedElementsAreNamed() {
        assertReported(
                "operation 1 of client 1 read x as [1 1], where 1 occurs more than once",
                TransactionModel.LIST_APPEND,
                new HistoryBuilder().ok(0, append("x", 1)).ok(1, list("x", 1, 1)));
        assertReported(
                "operation 2 of client 2 read x as [2], but operation 1 of client 1 read x as [1]: neither list is a"
                        + " prefix of the other",
                TransactionModel.LIST_APPEND,
                new HistoryBuilder()
                        .begin(0, append("x", 1), append("y", 1))
                        .ok(1, list("x", 1))
                        .commit(0, append("x", 1), append("y", 1))
                        .ok(2, list("x", 2))
                        .ok(3, append("x", 2)));
        assertReported(
                "operation 0 of client 0 appended 1 and then 2 to x, but operation 1 of client 1 read x as [2 1], in which 1"
                        + " does not precede 2",
                TransactionModel.LIST_APPEND,
                new HistoryBuilder().ok(0, append("x", 1), append("x", 2)).ok(1, list("x", 2, 1)));
    }

    @Test
    void internalContradictionShowsTheTransaction() {
        assertReported(
                "operation 1 of client 0 contradicts itself at r x 2: w x 1, r x 2",
                TransactionModel.RW_REGISTER,
                new HistoryBuilder()
                        .begin(1, write("x", 2))
                        .ok(0, write("x", 1), read("x", 2))
                        .commit(1, write("x", 2)));
        assertReported(
                "operation 0 of client 0 read x as 1 before it wrote that value",
                TransactionModel.RW_REGISTER,
                new HistoryBuilder().ok(0, read("x", 1), write("x", 1)));
    }

    @Test
    void lostUpdateNamesBothTransactions() {
        assertReported(
                "operation 1 of client 1 and operation 2 of client 2 both read x as 1 and then wrote to it",
                TransactionModel.RW_REGISTER,
                new HistoryBuilder()
                        .ok(0, write("x", 1))
                        .begin(1, read("x", null), write("x", 2))
                        .ok(2, read("x", 1), write("x", 3))
                        .commit(1, read("x", 1), write("x", 2)));
    }

    @Test
    void wrongReadOfABankShowsItsBalances() {
        Map<String, Object> balances = Map.of("a", 10L, "b", 10L);
        assertReported(
                "operation 2 of client 0 found a total of 15 in all accounts, where other reads found 20: {a=5, b=10}",
                TransactionModel.BANK,
                bank(balances, balances, Map.of("a", 5L, "b", 10L)));
        assertReported(
                "operation 2 of client 0 found the accounts [a] without [b]; most other reads found [a, b]",
                TransactionModel.BANK,
                bank(balances, balances, Map.of("a", 20L)));
        assertReported(
                "operation 0 of client 0 found -5 in account a",
                TransactionModel.BANK,
                bank(Map.of("a", -5L, "b", 25L)));
        assertReported("", TransactionModel.BANK, bank(Map.of("a", 0L, "b", 20L)));
    }

    @SafeVarargs
    private static History bank(Map<String, Object>... reads) {
        History history = new History();
        for (Map<String, Object> balances : reads) {
            long at = history.lastAt() + 1;
            history.ok(history.invoke(0, "read", null, null, at, at), balances, at + 1);
        }
        return history;
    }

    private static void assertReported(String expected, TransactionModel model, HistoryBuilder transactions) {
        assertReported(expected, model, transactions.history());
    }

    /** Asserts that this message is among those reported. */
    private static void assertReported(String expected, TransactionModel model, History history) {
        try {
            List<String> messages = TransactionAnalysis.of(model, history).findings().stream()
                    .map(finding -> finding.message())
                    .toList();
            String closest = messages.contains(expected) ? expected : String.join("\n", messages);
            assertEquals(expected, closest);
        } catch (MalformedTransaction malformed) {
            throw new AssertionError(malformed);
        }
    }
}
