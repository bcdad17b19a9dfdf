package dev.orrery.sim.history.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The clients and nemeses of recorded histories. */
final class RecordedProcessesTest {

    @Test
    void processGetsANewNumberAfterAnUnknownOutcome() throws Exception {
        History history = EdnReader.read("""
                {:process 0 :type :invoke :f :write :value 1}
                {:process 0 :type :info :f :write :value 1}
                {:process 0 :type :invoke :f :write :value 2}
                {:process 0 :type :ok :f :write :value 2}
                {:process 3 :type :invoke :f :write :value 3}
                """);

        assertEquals(
                List.of(0, 4, 3),
                history.operations().stream().map(Operation::process).toList());
        assertEquals("client 0", history.get(1).client());
    }

    @Test
    void lockOfHazelcastBelongsToTheClientInTheAnswer() throws Exception {
        History history = EdnReader.read("""
                {:process 0 :type :invoke :f :acquire :value "u1"}
                {:process 0 :type :ok :f :acquire :value {:client "n1" :fence 5 :uid "u1"}}
                {:process 5 :type :invoke :f :release :value "u2"}
                {:process 5 :type :ok :f :release :value {:client "n1" :fence 0 :uid "u2"}}
                {:process 1 :type :invoke :f :acquire :value "u3"}
                {:process 1 :type :info :f :acquire :value "u3" :error :exception :debug {:client "n2" :uid "u3"}}
                {:process 2 :type :invoke :f :acquire :value "u4"}
                {:process 2 :type :ok :f :acquire :value "u4"}
                """);

        assertEquals(
                List.of("n1", "n1", "n2", "client 2"),
                history.operations().stream().map(Operation::client).toList());
        assertEquals(
                Arrays.asList(5L, null, null, null),
                history.operations().stream().map(Operation::output).toList());
        assertEquals(
                Arrays.asList(null, null, null, null),
                history.operations().stream().map(Operation::input).toList());
    }

    @Test
    void processMayBeANumberInAString() throws Exception {
        History history = EdnReader.read("""
                {:process 1 :type :invoke :f :read}
                {:process "1" :type :ok :f :read :value 7}
                """);

        assertEquals(7L, history.get(0).output());
        assertEquals(1, history.get(0).process());
    }

    @Test
    void namedProcessThatInvokesOperationsIsAClient() throws Exception {
        History history = EdnReader.read("""
                {:process 3 :type :invoke :f :write :value 1}
                {:process "ann" :type :invoke :f :read}
                {:process :killer :type :info :f :kill}
                {:process "ann" :type :ok :f :read :value 7}
                """);

        assertEquals(
                List.of("client 3", "ann"),
                history.operations().stream().map(Operation::client).toList());
        assertEquals(4, history.get(1).process());
        assertEquals(1, history.faults().size());
    }
}
