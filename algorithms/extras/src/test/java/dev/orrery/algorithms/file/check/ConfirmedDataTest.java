package dev.orrery.algorithms.file.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.history.file.EdnReader;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import org.junit.jupiter.api.Test;

final class ConfirmedDataTest {
    /** Returns the message for a history of operations without overlap, each as {@code process f value answer}. */
    private static String check(String... operations) throws UnreadableHistoryException {
        StringBuilder edn = new StringBuilder();
        for (String operation : operations) {
            String[] words = operation.split(" / ", -1);
            edn.append("{:process %s, :type :invoke, :f :%s, :value %s}%n".formatted(words[0], words[1], words[2]));
            edn.append("{:process %s, :type :ok, :f :%s, :value %s}%n".formatted(words[0], words[1], words[3]));
        }
        return new ConfirmedData("fsynced-data-durable", "fsync")
                .check(EdnReader.read(edn.toString()))
                .toString();
    }

    private static final String OPEN = "0 / open / \"/log\" / 1";
    private static final String WRITE = "0 / pwrite / [1 4 7 100] / nil";
    private static final String SYNC = "0 / fsync / 1 / nil";

    @Test
    void readThatMissesSyncedBytesIsAViolation() throws UnreadableHistoryException {
        assertEquals(
                "fsynced-data-durable FAIL: pread #3 by client 1 found the end of the file at byte 4. There was [[7, 0, 100]] in"
                        + " /log when client 0 synced it (fsync #2), and no operation has changed it since.",
                check(OPEN, WRITE, SYNC, "1 / pread / [\"/log\" 0 200] / [[nil 0 4]]"));
    }

    @Test
    void textOfAWholeFileIsComparedUpToTheLastSyncedByte() throws UnreadableHistoryException {
        String[] operations = {
            OPEN, "0 / pwrite / [1 0 \"safe\"] / nil", SYNC, "0 / pwrite / [1 4 \" or not\"] / nil", ""
        };
        operations[4] = "1 / read / \"/log\" / \"safe or\"";
        assertEquals("fsynced-data-durable PASS: 1 acknowledged fsync, 1 later read of that data", check(operations));
        operations[4] = "1 / read / \"/log\" / \"sa\"";
        assertEquals(
                "fsynced-data-durable FAIL: read #4 by client 1 found \"sa\" at byte 0. There was \"safe\" in /log when client 0"
                        + " synced it (fsync #2), and no operation has changed it since.",
                check(operations));
    }

    @Test
    void missingNameOfASyncedFileIsAViolation() throws UnreadableHistoryException {
        assertEquals(
                "fsynced-data-durable FAIL: pread #3 by client 1 failed with :enoent. The file existed in /log when client 0"
                        + " synced it (fsync #2), and no operation has changed it since.",
                check(OPEN, WRITE, SYNC, "1 / pread / [\"/log\" 0 200] / :enoent"));
    }

    @Test
    void bytesAreNotJudgedOnceAnotherOperationMayHaveChangedThem() throws UnreadableHistoryException {
        String passed = "fsynced-data-durable PASS: 1 acknowledged fsync, 1 later read of that data";
        assertEquals(
                passed,
                check(OPEN, WRITE, SYNC, "0 / truncate / [1 0] / nil", "1 / pread / [\"/log\" 0 200] / [[nil 0 4]]"));
        assertEquals(
                passed,
                check(
                        OPEN,
                        "0 / truncate / [1 0] / nil",
                        "0 / append / [1 7] / nil",
                        SYNC,
                        "1 / pread / [\"/log\" 0 200] / [[7 0 1]]"));
        assertEquals(
                passed,
                check(
                        OPEN,
                        WRITE,
                        SYNC,
                        "2 / rename / [\"/other\" \"/log\"] / nil",
                        "1 / pread / [\"/log\" 0 200] / :enoent"));
    }

    @Test
    void writeThroughADescriptorOfARenamedFileMayChangeAnyFile() throws UnreadableHistoryException {
        assertEquals(
                "fsynced-data-durable PASS: 1 acknowledged fsync, 1 later read of that data",
                check(
                        "2 / open / \"/other\" / 2",
                        "2 / rename / [\"/other\" \"/log\"] / nil",
                        OPEN,
                        WRITE,
                        SYNC,
                        "2 / pwrite / [2 4 8 100] / nil",
                        "1 / pread / [\"/log\" 0 200] / [[nil 0 4] [8 0 100]]"));
    }

    @Test
    void unsyncedBytesMayBeLost() throws UnreadableHistoryException {
        assertEquals(
                "fsynced-data-durable PASS: 0 acknowledged fsyncs, 0 later reads of that data",
                check(OPEN, WRITE, "1 / pread / [\"/log\" 0 200] / []"));
    }
}
