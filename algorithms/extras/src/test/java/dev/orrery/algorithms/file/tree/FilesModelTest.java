package dev.orrery.algorithms.file.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.EdnReader;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class FilesModelTest {
    private static CheckResult check(String edn) throws UnreadableHistoryException {
        History history = EdnReader.read(edn);
        return new LinearizabilityCheck(new FilesModel(), 100_000).check(history);
    }

    private static String recorded(String file) throws IOException {
        try (InputStream in = FilesModelTest.class.getResourceAsStream(file)) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void historyRecordedOnLinuxIsLinearizable() throws IOException, UnreadableHistoryException {
        assertEquals(
                "600 completed operations on 1 key have a legal order",
                check(recorded("ext4.edn")).message());
    }

    @Test
    void concurrentCallsWithDescriptorsRecordedOnLinuxAreLinearizable() throws IOException, UnreadableHistoryException {
        assertEquals(
                "263 completed operations on 1 key have a legal order",
                check(recorded("ext4-open-files.edn")).message());
    }

    /** The answers are those of Linux. */
    @Test
    void aPathIsOpenedBeforeANegativeOffsetIsSeen() throws UnreadableHistoryException {
        assertEquals(
                "3 completed operations on 1 key have a legal order", check("""
                {:process 0, :type :invoke, :f :pwrite, :value ["/missing" -1 "x"]}
                {:process 0, :type :ok, :f :pwrite, :value :enoent}
                {:process 0, :type :invoke, :f :truncate, :value ["/missing" -1]}
                {:process 0, :type :ok, :f :truncate, :value :einval}
                {:process 0, :type :invoke, :f :pwrite, :value [99 -1 "x"]}
                {:process 0, :type :ok, :f :pwrite, :value :einval}
                """).message());
    }

    @Test
    void explanationLeavesOutWritesToTheDescriptorOfAnotherFile() throws UnreadableHistoryException {
        CheckResult result = check("""
            {:process 0, :type :invoke, :f :create, :value "/other"}
            {:process 0, :type :ok, :f :create, :value nil}
            {:process 0, :type :invoke, :f :open, :value "/other"}
            {:process 0, :type :ok, :f :open, :value 3}
            {:process 1, :type :invoke, :f :create, :value "/log"}
            {:process 1, :type :ok, :f :create, :value nil}
            {:process 1, :type :invoke, :f :rename, :value ["/other" "/old"]}
            {:process 1, :type :ok, :f :rename, :value nil}
            {:process 0, :type :invoke, :f :pwrite, :value [3 0 "abc"]}
            {:process 0, :type :ok, :f :pwrite, :value 3}
            {:process 1, :type :invoke, :f :read, :value "/log"}
            {:process 1, :type :ok, :f :read, :value "abc"}
            """);
        assertEquals(List.of(5, 2), result.operations());
    }

    @Test
    void writeThroughADescriptorReachesAFileThatWasRenamed() throws UnreadableHistoryException {
        CheckResult result = check("""
            {:process 0, :type :invoke, :f :create, :value "/log"}
            {:process 0, :type :ok, :f :create, :value nil}
            {:process 0, :type :invoke, :f :open, :value "/log"}
            {:process 0, :type :ok, :f :open, :value 3}
            {:process 1, :type :invoke, :f :rename, :value ["/log" "/old"]}
            {:process 1, :type :ok, :f :rename, :value nil}
            {:process 0, :type :invoke, :f :pwrite, :value [3 2 "abc"]}
            {:process 0, :type :ok, :f :pwrite, :value 3}
            {:process 1, :type :invoke, :f :read, :value "/old"}
            {:process 1, :type :ok, :f :read, :value "abc"}
            """);
        assertTrue(
                result.message()
                        .startsWith("read #4 by client 1 (read /old) returned abc; in a legal order of the preceding"
                                + " operations, it returns \"\\u0000\\u0000abc\""),
                result.message());
    }

    @Test
    void readWithoutAnAcknowledgedPieceIsAViolationThatNamesTheRightAnswer() throws UnreadableHistoryException {
        CheckResult result = check("""
            {:process 0, :type :invoke, :f :create, :value "/other"}
            {:process 0, :type :ok, :f :create, :value nil}
            {:process 0, :type :invoke, :f :create, :value "/log"}
            {:process 0, :type :ok, :f :create, :value "/log"}
            {:process 0, :type :invoke, :f :append, :value ["/log" 1]}
            {:process 0, :type :ok, :f :append, :value nil}
            {:process 1, :type :invoke, :f :read, :value "/log"}
            {:process 1, :type :ok, :f :read, :value []}
            """);
        assertEquals(Outcome.FAIL, result.outcome());
        assertTrue(
                result.message()
                        .startsWith("read #3 by client 1 (read /log) returned []; in a legal order of the preceding"
                                + " operations, it returns [1]"),
                result.message());
        assertFalse(result.operations().contains(0), "the other file does not matter");
    }
}
