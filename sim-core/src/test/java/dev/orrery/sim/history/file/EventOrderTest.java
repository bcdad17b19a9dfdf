package dev.orrery.sim.history.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

final class EventOrderTest {

    @Test
    void logsOfSeveralClientsAreMergedByTime() throws Exception {
        assertEquals(
                List.of("invoke 0", "complete 0", "invoke 1", "complete 1", "invoke 2", "complete 2"), events("""
                {:process 0 :type :invoke :f :write :value 1 :time 10}
                {:process 0 :type :ok :f :write :value 1 :time 20}
                {:process 0 :type :invoke :f :read :time 50}
                {:process 0 :type :ok :f :read :value 2 :time 60}
                {:process 1 :type :invoke :f :write :value 2 :time 30}
                {:process 1 :type :ok :f :write :value 2 :time 40}
                """));
    }

    @Test
    void adjacentOperationsOfMergedLogsAreConcurrent() throws Exception {
        assertEquals(List.of("invoke 0", "invoke 1", "complete 0", "complete 1"), events("""
                {:process 1 :type :invoke :f :read :time 20}
                {:process 1 :type :ok :f :read :value 1 :time 30}
                {:process 0 :type :invoke :f :write :value 1 :time 10}
                {:process 0 :type :ok :f :write :value 1 :time 20}
                """));
    }

    @Test
    void adjacentOperationsOfOneProcessKeepTheirOrder() throws Exception {
        assertEquals(
                List.of("invoke 0", "complete 0", "invoke 1", "complete 1", "invoke 2", "complete 2"), events("""
                {:process 0 :type :invoke :f :write :value 1 :time 10}
                {:process 0 :type :ok :f :write :value 1 :time 20}
                {:process 0 :type :invoke :f :read :time 20}
                {:process 0 :type :ok :f :read :value 1 :time 30}
                {:process 1 :type :invoke :f :read :time 5}
                {:process 1 :type :ok :f :read :time 6}
                """));
    }

    @Test
    void fractionsOfTimesAreCompared() throws Exception {
        assertEquals(List.of("invoke 0", "complete 0", "invoke 1", "complete 1"), events("""
                {:process 1 :type :invoke :f :read :time 17.3}
                {:process 1 :type :ok :f :read :value 1 :time 17.4}
                {:process 0 :type :invoke :f :write :value 1 :time 17.1}
                {:process 0 :type :ok :f :write :value 1 :time 17.2}
                """));
    }

    @Test
    void indicesTakePrecedenceOverTimes() throws Exception {
        assertEquals(List.of("invoke 0", "invoke 1", "complete 0", "complete 1"), events("""
                {:index 0 :process 0 :type :invoke :f :read :time 10}
                {:index 1 :process 1 :type :invoke :f :read :time 9}
                {:index 2 :process 0 :type :ok :f :read :time 30}
                {:index 3 :process 1 :type :ok :f :read :time 8}
                """));
    }

    @Test
    void repeatedIndicesDoNotOrderEvents() throws Exception {
        String logs = """
                {:index 0 :process 0 :type :invoke :f :read :time 30}
                {:index 1 :process 0 :type :ok :f :read :time 40}
                {:index 0 :process 1 :type :invoke :f :read :time 10}
                {:index 1 :process 1 :type :ok :f :read :time 20}
                """;

        assertEquals(List.of("invoke 0", "complete 0", "invoke 1", "complete 1"), events(logs));
        assertEquals(1, EdnReader.read(logs).get(0).process());
        UnreadableHistoryException refused =
                assertThrows(UnreadableHistoryException.class, () -> EdnReader.read(logs.replaceAll(":time \\d+", "")));
        assertEquals(
                "line 3, column 9: the index 0 occurs more than once, as in merged logs, and there are no timestamps to order the events",
                refused.getMessage());
    }

    @Test
    void indicesThatContradictTheTimesAreRejected() {
        UnreadableHistoryException refused = assertThrows(UnreadableHistoryException.class, () -> EdnReader.read("""
                {:index 0 :process 0 :type :invoke :f :read :time 30}
                {:index 1 :process 0 :type :ok :f :read :time 40}
                {:index 2 :process 1 :type :invoke :f :read :time 10}
                {:index 3 :process 1 :type :ok :f :read :time 20}
                """));

        assertEquals(
                "line 4, column 47: by :index this operation started after another one had ended, but by"
                        + " timestamp it ended before that one started; remove the incorrect field",
                refused.getMessage());
    }

    @Test
    void twoLogsOfOneProcessAreRejected() {
        UnreadableHistoryException refused = assertThrows(UnreadableHistoryException.class, () -> EdnReader.read("""
                {:process 0 :type :invoke :f :read :time 10}
                {:process 0 :type :ok :f :read :time 20}
                {:process 0 :type :invoke :f :read :time 12}
                {:process 0 :type :ok :f :read :time 15}
                """));

        assertEquals(
                "line 3, column 42: process 0 starts an operation at 12, before its last event at 20;"
                        + " give each client its own :process, or each event an :index",
                refused.getMessage());
    }

    private static List<String> events(String text) throws UnreadableHistoryException {
        return EdnReader.read(text).events().stream()
                .map(event -> (event.invocation() ? "invoke " : "complete ")
                        + event.operation().index())
                .toList();
    }
}
