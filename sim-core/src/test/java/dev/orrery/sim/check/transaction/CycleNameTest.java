package dev.orrery.sim.check.transaction;

import static dev.orrery.sim.check.transaction.HistoryBuilder.append;
import static dev.orrery.sim.check.transaction.HistoryBuilder.list;
import static dev.orrery.sim.check.transaction.HistoryBuilder.read;
import static dev.orrery.sim.check.transaction.HistoryBuilder.write;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.transaction.dependency.SearchLimits;
import dev.orrery.sim.check.transaction.inference.Findings;
import dev.orrery.sim.check.transaction.isolation.Anomaly;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Cycles with a common name are reported by it, and no others. */
final class CycleNameTest {

    @Test
    void twoTransactionsThatOverwriteEachOthersReadsAreWriteSkew() {
        assertNamed(
                "write skew",
                Anomaly.G2_ITEM,
                TransactionModel.LIST_APPEND,
                new HistoryBuilder()
                        .begin(0, read("x", null), append("y", 1))
                        .ok(1, list("y"), append("x", 1))
                        .commit(0, list("x"), append("y", 1)));
    }

    @Test
    void cycleOfThreeAntiDependenciesIsNotWriteSkew() {
        assertNamed(
                "anti-dependency cycle",
                Anomaly.G2_ITEM,
                TransactionModel.LIST_APPEND,
                new HistoryBuilder()
                        .begin(0, read("x", null), append("y", 1))
                        .begin(1, read("y", null), append("z", 1))
                        .ok(2, list("z"), append("x", 1))
                        .commit(0, list("x"), append("y", 1))
                        .commit(1, list("y"), append("z", 1)));
    }

    @Test
    void twoTransactionsThatReplaceTheSameVersionAreALostUpdate() {
        assertNamed(
                "lost update",
                Anomaly.G2_ITEM,
                TransactionModel.RW_REGISTER,
                new HistoryBuilder()
                        .begin(0, read("x", null), write("x", 1))
                        .ok(1, read("x", null), write("x", 2))
                        .commit(0, read("x", null), write("x", 1)));
    }

    @Test
    void readOfHalfATransactionIsReadSkew() {
        assertNamed(
                "read skew",
                Anomaly.G_SINGLE,
                TransactionModel.RW_REGISTER,
                new HistoryBuilder()
                        .begin(0, read("x", null), read("y", null))
                        .ok(1, write("x", 1), write("y", 1))
                        .commit(0, read("x", null), read("y", 1)));
    }

    @Test
    void twoReadersThatEachMissADifferentWriterAreALongFork() {
        assertNamed(
                "long fork",
                Anomaly.G_NONADJACENT,
                TransactionModel.RW_REGISTER,
                new HistoryBuilder()
                        .begin(0, write("x", 1))
                        .begin(1, write("y", 1))
                        .begin(2, read("x", null), read("y", null))
                        .ok(3, read("x", null), read("y", 1))
                        .commit(0, write("x", 1))
                        .commit(1, write("y", 1))
                        .commit(2, read("x", 1), read("y", null)));
    }

    @Test
    void readThatMissesAnEarlierCompletedWriteIsStale() {
        assertNamed(
                "stale read",
                Anomaly.G_SINGLE_REALTIME,
                TransactionModel.RW_REGISTER,
                new HistoryBuilder().ok(0, write("x", 1)).ok(1, read("x", null)));
    }

    @Test
    void appendsInOppositeOrdersAreADirtyWrite() {
        assertNamed(
                "dirty write",
                Anomaly.G0,
                TransactionModel.LIST_APPEND,
                new HistoryBuilder()
                        .begin(0, append("x", 1), append("y", 1))
                        .ok(1, append("x", 2), append("y", 2))
                        .commit(0, append("x", 1), append("y", 1))
                        .ok(2, list("x", 1, 2), list("y", 2, 1)));
    }

    @Test
    void registersFromTwoWritersAreADirtyWriteOrReadSkew() {
        assertNamed(
                "dirty write or read skew",
                Anomaly.G_SINGLE,
                TransactionModel.RW_REGISTER,
                new HistoryBuilder()
                        .begin(0, write("x", 1), write("y", 1))
                        .ok(1, write("x", 2), write("y", 2))
                        .commit(0, write("x", 1), write("y", 1))
                        .ok(2, read("x", 1), read("y", 2)));
    }

    private static void assertNamed(
            String expected, Anomaly anomaly, TransactionModel model, HistoryBuilder transactions) {
        try {
            Findings findings = model.findAnomalies(transactions.history(), SearchLimits.DEFAULT);
            List<String> messages = findings.examples().stream()
                    .filter(finding -> finding.anomaly() == anomaly)
                    .map(example -> findings.title(example) + ": " + findings.evidence(example))
                    .toList();
            assertEquals(1, messages.size(), messages::toString);
            String named = messages.get(0);
            assertEquals(expected, named.substring(0, named.indexOf(" (" + anomaly.text() + "): ")));
        } catch (MalformedTransaction malformed) {
            throw new AssertionError(malformed);
        }
    }
}
