package dev.orrery.sim.history.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LogReaderTest {

    @Test
    void truncatedEventIsRejected() {
        UnreadableHistoryException refused = assertThrows(
                UnreadableHistoryException.class,
                () -> read("INFO  jepsen.util - 3\t:invoke\t:read\tnil\nINFO  jepsen.util - 3\t:o"));

        assertTrue(String.valueOf(refused.getMessage())
                .startsWith("line 2, column 1: an event must consist of tab-separated fields: process, "));
    }

    @Test
    void readsLogOfJepsenWithFailedCompareAndSet() throws Exception {
        History history = read("""
                INFO  jepsen.core - Running test\r
                INFO  jepsen.util - 0\t:invoke\t:read\tnil
                INFO  jepsen.util - 1\t:invoke\t:cas\t[1 2]
                INFO  jepsen.util - 0\t:ok\t:read\tnil
                INFO  jepsen.util - 1   :fail   :cas    [1 2]
                INFO  jepsen.util - :nemesis\t:info\t:start\t"cut off n1"
                INFO  jepsen.util - 2\t:invoke\t:write\t4
                INFO  jepsen.util - 2\t:info\t:write\t:timed-out
                INFO  jepsen.util - 3\t:invoke\t:read\tnil
                INFO  jepsen.util - 3\t:fail\t:read\t:timed-out
                """);

        assertEquals(
                List.of(Outcome.OK, Outcome.OK, Outcome.INFO, Outcome.FAIL),
                history.operations().stream().map(Operation::outcome).toList());
        assertEquals(false, history.get(1).output());
        assertEquals(List.of(new History.Fault("start", "cut off n1", 4, 4)), history.faults());
    }

    @Test
    void lineMayBeginWithTheProcessAndEndWithAnError() throws Exception {
        History history = read("""
                12\t:invoke\t:txn\t[[:r 9 nil]]
                12\t:info\t:txn\t[[:r 9 nil]]\t[:net-timeout "n1"]""");

        assertEquals(12, history.get(0).process());
        assertEquals("[:net-timeout \"n1\"]", history.get(0).error());
    }

    @Test
    void compareAndSetWithAnErrorHasNoAnswer() throws Exception {
        History history = read("""
                0\t:invoke\t:cas\t[1 2]
                0\t:fail\t:cas\t[1 2]\t:connection-refused
                0\t:invoke\t:cas\t[1 2]
                0\t:fail\t:cas\t[1 2]
                """);

        assertEquals(Outcome.FAIL, history.get(0).outcome());
        assertEquals(false, history.get(1).output());
    }

    @Test
    void unquotedTextMayHaveSeveralWords() throws Exception {
        for (String blank : List.of("\t", " ")) {
            History history = read("""
                    0_:invoke_:write_New York; 2nd, left
                    0_:ok_:write_New York; 2nd, left
                    1_:invoke_:read_nil
                    1_:ok_:read_"New York"
                    2_:invoke_:write_10.0.0.1
                    """.replace("_", blank));

            assertEquals("New York; 2nd, left", history.get(0).input());
            assertEquals("New York", history.get(1).output());
            assertEquals("10.0.0.1", history.get(2).input());
        }
        assertEquals("5 apples", read("0\t:invoke\t:write\t5 apples").get(0).input());
    }

    @Test
    void severalValuesAreRejected() {
        for (String values : List.of(" 5 apples", " [1 2] 3", "\tNew\tYork", "\t\"New\" York")) {
            String separator = values.substring(0, 1);
            UnreadableHistoryException refused = assertThrows(
                    UnreadableHistoryException.class,
                    () -> read("0" + separator + ":invoke" + separator + ":write" + values),
                    values);
            assertEquals(
                    "expected one value after :write; put quotes around a string that contains spaces", refused.what());
        }
    }

    @Test
    void errorMayBeAnyText() throws Exception {
        for (String error :
                List.of("[:conn-refused 192.168.122.11:5432]", "[:timeout 5000ms]", "it said \"no", ":x y")) {
            History history = read("0\t:invoke\t:write\t3\n0\t:info\t:write\t3\t" + error);

            assertEquals(error, history.get(0).error());
        }
    }

    @Test
    void linesMayBeNumbered() throws Exception {
        for (String number : List.of("   7\t", "7:", "history.txt:7:", "7. ")) {
            History history = read(number + "3\t:invoke\t:read\tnil\n");

            assertEquals(3, history.get(0).process(), number);
        }
    }

    @Test
    void eventWithAnInvalidProcessIsRejectedNotSkipped() {
        UnreadableHistoryException refused = assertThrows(
                UnreadableHistoryException.class,
                () -> read("0\t:invoke\t:read\tnil\nworker one\t:invoke\t:read\tnil\n"));

        assertEquals(2, refused.line());
    }

    @Test
    void recognizesLinesThatAreEvents() {
        assertTrue(LogReader.isEvent("INFO  jepsen.util - 3\t:invoke\t:read\tnil"));
        assertTrue(LogReader.isEvent(
                "2024-05-01 12:00:00,000{GMT}\tINFO\t[jepsen worker 3] jepsen.util: 3\t:invoke\t:read\tnil"));
        assertFalse(LogReader.isEvent("{:process 3 :type :invoke :f :read}"));
        assertFalse(LogReader.isEvent(""));
    }

    @Test
    void invalidValueIsRejectedWithItsPlace() {
        UnreadableHistoryException refused = assertThrows(
                UnreadableHistoryException.class,
                () -> read("something else\nINFO  jepsen.util - 0\t:invoke\t:write\t[1 2\n"));
        assertEquals("line 2, column 38: '[' is never closed", refused.getMessage());
    }

    private static History read(String text) throws UnreadableHistoryException {
        return LogReader.read(new HistoryText(text));
    }
}
