package dev.orrery.sim.check.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.EdnReader;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests histories with reads of ranges of keys, and with insertions into pairs of rows. */
final class PredicateReadsTest {

    /** Returns the anomalies of transactions that run side by side, each given by its answer. */
    private static String found(String... transactions) throws Exception {
        return TransactionAnalysis.of(TransactionModel.RW_REGISTER, history(transactions))
                .countsInWords();
    }

    private static History history(String... transactions) throws Exception {
        StringBuilder text = new StringBuilder();
        for (String type : List.of("invoke", "ok")) {
            for (int process = 0; process < transactions.length; process++) {
                text.append("{:process %d, :type :%s, :f :txn, :value [%s]}\n"
                        .formatted(process, type, transactions[process]));
            }
        }
        return EdnReader.read(text.toString());
    }

    @Test
    void twoTransactionsThatMissEachOthersRowsAreG2() throws Exception {
        String[] transactions = {"[:rp [1 9] []] [:w 2 1]", "[:rp [1 9] []] [:w 3 1]"};

        assertEquals("G2", found(transactions));
        assertEquals(
                List.of("strong-snapshot-isolation", "strong-repeatable-read"),
                TransactionAnalysis.of(TransactionModel.RW_REGISTER, history(transactions)).strongestLevels().stream()
                        .map(level -> level.name())
                        .toList());
    }

    @Test
    void rowsOutsideOfTheRangeDoNotMatter() throws Exception {
        assertEquals("nothing", found("[:rp [1 2] []] [:w 5 1]", "[:rp [4 9] []] [:w 3 1]"));
    }

    @Test
    void rowThatAppearsBetweenTwoReadsIsReadSkew() throws Exception {
        assertTrue(found("[:rp [1 9] []] [:rp [1 9] [[2 5]]]", "[:w 2 5]").endsWith("G-single"));
    }

    @Test
    void rowsOfARangeAreReadsOfTheirKeys() throws Exception {
        assertEquals("G1c", found("[:rp [1 2] [[1 7]]] [:w 3 8]", "[:w 1 7] [:r 3 8]"));
    }
}
