package dev.orrery.sim.history.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.history.Reading;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The names that recorders give to the fields of an event. */
final class EventFieldsTest {

    @Test
    void fieldsMayHaveOtherNames() throws Exception {
        History history = EdnReader.read("""
                {:ts-us 10 :client-id 3 :event :call :method "write" :k :x :arg 7 :host "h"}
                {:ts-us 25 :client-id 3 :event :return :method "write" :k :x :host "h"}
                {:ts-us 30 :client-id 3 :event :call :method "read" :k :x :host "h"}
                {:ts-us 31 :client-id 3 :event :return :method "read" :k :x :result 7 :host "h"}
                """);

        assertEquals(
                "[write 7 -> null, read null -> 7]",
                history.operations().stream()
                        .map(operation -> operation.f() + " " + operation.input() + " -> " + operation.output())
                        .toList()
                        .toString());
        assertEquals(3, history.get(0).process());
        assertEquals(15_000, history.get(0).completedAt() - history.get(0).invokedAt());
        assertEquals(
                "time from ts-us, process from client-id, operation from method, response from result; ignored: host",
                text(history));
    }

    @Test
    void typeMayBeTheOperationIfAnotherFieldHasTheType() throws Exception {
        History history = EdnReader.read("{:process 0 :type :write :phase :invoke :value 1}");

        assertEquals("write", history.get(0).f());
    }

    @Test
    void unitFollowsFromTheMagnitudeOfTimesSince1970() throws Exception {
        assertEquals("time in ms", timeOf("1767261600000", "1767261600002"));
        assertEquals("time in s", timeOf("1767261600.5", "1767261601.5"));
        assertEquals("time in ns", timeOf("5", "7"));
        assertEquals("time in an unknown unit (used only for ordering)", timeOf("5.5", "7.5"));
        assertEquals("time as a date", timeOf("#inst \"2026-01-01T10:00:00Z\"", "\"2026-01-01 12:00:01,5 +0200\""));
    }

    private static String timeOf(String first, String second) throws UnreadableHistoryException {
        History history = EdnReader.read("{:process 0 :type :invoke :f :read :time " + first + "}"
                + "{:process 0 :type :ok :f :read :time " + second + "}");
        return text(history).substring(0, text(history).indexOf(", process"));
    }

    @Test
    void timesInTwoUnitsAreRejected() {
        assertRejected("line 2, column 42: this time uses a different unit than the first one, which is in ms", """
                {:process 0 :type :invoke :f :read :time 1767261600000}
                {:process 0 :type :ok :f :read     :time 1767261600000000}
                """);
    }

    @Test
    void valueThatIsNoTimeIsRejected() {
        assertRejected(
                "line 1, column 42: \"n/a\" is not a valid time; write a number with at most 18 digits, or a date such as 2026-01-31T12:00:00Z",
                """
                {:process 0 :type :invoke :f :read :t-ns "n/a"}
                {:process 0 :type :ok :f :read     :t-ns 7}
                """);
    }

    @Test
    void timesOfAnUnknownUnitAreNotShown() throws Exception {
        assertFalse(EdnReader.read("{:process 0 :type :invoke :f :read :t 5}").hasClock());
    }

    @Test
    void recordOfAWholeOperationIsReadAsTwoEvents() throws Exception {
        History history = EdnReader.read("""
                {:process 0 :op :write :value 1 :start 10 :end 20}
                {:process 1 :op :read :result 1 :start 20 :end 30}
                {:process 0 :op :write :value 2 :start 15 :end 40 :error "timeout"}
                {:process 1 :op :read :start 50}
                """);

        assertEquals(
                List.of(Outcome.OK, Outcome.INFO, Outcome.OK, Outcome.OPEN),
                history.operations().stream().map(Operation::outcome).toList());
        assertEquals("client 0", history.get(1).client());
        assertEquals(
                List.of(0, 1, 2, 0, 2, 1, 3),
                history.events().stream()
                        .map(event -> event.operation().index())
                        .toList());
    }

    @Test
    void identifierTellsWhichOfTwoOpenOperationsCompletes() throws Exception {
        History history = EdnReader.read("""
                {:process 0 :type :invoke :f :read :op-id 1}
                {:process 0 :type :invoke :f :read :op-id 2}
                {:process 0 :type :ok :f :read :value 5 :op-id 2}
                {:process 0 :type :ok :f :read :value 6 :op-id 1}
                """);

        assertEquals(
                List.of(6L, 5L),
                history.operations().stream().map(Operation::output).toList());
        assertEquals("client 0", history.get(1).client());
    }

    @Test
    void completionWithoutProcessOfOneOfTwoReadsIsRejected() {
        assertRejected(
                "line 3, column 1: 2 read operations are open, and the event has no :process to identify"
                        + " which one it completes",
                """
                {:type :invoke :f :read}
                {:type :invoke :f :read}
                {:type :ok :f :read :value 1}
                """);
    }

    @Test
    void twoNamesOfTheProcessAreRejected() {
        assertRejected(
                "line 2, column 10: this event has 'thread', but others have 'process'; use the same name in all events",
                """
                {:process 0 :type :invoke :f :read}
                {:thread 1 :type :invoke :f :read}
                """);
    }

    @Test
    void answerInAnUnknownFieldIsRejected() {
        assertRejected(
                "line 2, column 42: no read has a value; if the value is in 'got', rename that field to 'value'", """
                {:process 0 :type :invoke :f :read :n 1}
                {:process 0 :type :ok :f :read :n 1 :got 1}
                """);
    }

    @Test
    void joinedLogsWithAnUnknownTimeAreRejected() {
        assertRejected(
                "line 3, column 42: these look like merged logs, but their events have no recognized"
                        + " timestamp; if it is in 'tick', rename that field to 'time'",
                """
                {:process 0 :type :invoke :f :read :tick 5}
                {:process 0 :type :ok :f :read     :tick 6}
                {:process 1 :type :invoke :f :read :tick 1}
                {:process 1 :type :ok :f :read     :tick 2}
                """);
    }

    @Test
    void compareAndSetAnswersTrueOrFalse() throws Exception {
        String cas = "{:process 0 :type :invoke :f :cas :value [1 2]} {:process 0 :type :ok :f :cas ";

        assertEquals(false, EdnReader.read(cas + ":value false}").get(0).output());
        assertEquals(
                false,
                EdnReader.read(cas + ":value [1 2] :result false}").get(0).output());
        assertRejected("line 1, column 86: a cas must return true or false, not 7", cas + ":value 7}");
    }

    private static void assertRejected(String message, String text) {
        UnreadableHistoryException rejected =
                assertThrows(UnreadableHistoryException.class, () -> EdnReader.read(text), text);
        assertEquals(message, rejected.getMessage());
    }

    private static String text(History history) {
        Reading reading = history.reading();
        return reading == null ? "" : reading.text();
    }
}
