package dev.orrery.sim.history.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Formats of events that tools other than Jepsen write. */
final class OtherFormatsTest {

    @Test
    void ratiosAndSymbolicNumbersAreReadAsTheirText() throws Exception {
        History history = EdnReader.read("""
                {:process 0 :type :invoke :f :read}
                {:process 0 :type :ok :f :read :value [1/2 ##NaN ##-Inf]}
                """);

        assertEquals(List.of("1/2", "##NaN", "##-Inf"), history.get(0).output());
    }

    @Test
    void compareAndSetMayBeAListOfKeyAndTwoValues() throws Exception {
        History history = EdnReader.read("""
                {:process 0 :type :invoke :f :write :value ["x" 1]}
                {:process 0 :type :ok :f :write :value ["x" 1]}
                {:process 0 :type :invoke :f :cas :value ["x" 1 2]}
                {:process 0 :type :ok :f :cas :value ["x" 1 2]}
                """);

        assertEquals("x", history.get(1).key());
        assertEquals(new CompareAndSet(1L, 2L), history.get(1).input());
        assertEquals(true, history.get(1).output());
    }

    @Test
    void eventMayBeAVector() throws Exception {
        String events = "[0 :invoke :write 1]\n[0 :ok :write 1]\n[:nemesis :info :start nil]\n[1 :invoke :read nil]\n";
        for (String text : List.of(events, "[" + events + "]", "(" + events + ")")) {
            History history = EdnReader.read(text);

            assertEquals(
                    List.of("write", "read"),
                    history.operations().stream().map(Operation::f).toList(),
                    text);
            assertEquals(1, history.faults().size(), text);
        }
        UnreadableHistoryException refused =
                assertThrows(UnreadableHistoryException.class, () -> EdnReader.read("[0 :invoke :write 1]\n[0 :ok]"));
        assertEquals(
                "line 2, column 1: an event must be a map in braces, or a vector [process type f value]",
                refused.getMessage());
    }

    @Test
    void numberBeforeAnEventIsItsTime() throws Exception {
        History history = EdnReader.read(
                "120 {:process 0 :type :invoke :f :read}\n150 {:process 0 :type :ok :f :read :value 1}\n");

        assertEquals(120, history.get(0).invokedAt());
        assertEquals(150, history.get(0).completedAt());
    }

    @Test
    void processMayBeADecimalWithoutAFraction() throws Exception {
        assertEquals(
                3,
                EdnReader.read("{:process 3.0 :type :invoke :f :read}").get(0).process());
        assertThrows(UnreadableHistoryException.class, () -> EdnReader.read("{:process 3.5 :type :invoke :f :read}"));
    }

    @Test
    void transactionsWithoutInvocationsHaveNoRealTime() throws Exception {
        History history = EdnReader.read("""
                {:process 0 :type :ok :value [[:append :x 1] [:r :y [5]]]}
                {:type :fail :value [[:append :x 2]]}
                {:process 1 :type :info :value [[:append :y 5]]}
                {:process 1 :type :ok :f :txn :value [[:r :x [1]]]}
                """);

        assertFalse(history.isTimed());
        assertEquals(
                "[[:append :x 1] [:r :y nil]]", EdnWriter.text(history.get(0).input()));
        assertEquals(
                "[[:append :x 1] [:r :y [5]]]", EdnWriter.text(history.get(0).output()));
        assertNull(history.get(0).key());
        assertEquals(
                List.of(Outcome.OK, Outcome.FAIL, Outcome.INFO, Outcome.OK),
                history.operations().stream().map(Operation::outcome).toList());
    }
}
