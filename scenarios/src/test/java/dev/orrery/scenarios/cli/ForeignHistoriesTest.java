package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code orrery check} gives the right verdict on histories as other tools and home-made tests record them. */
final class ForeignHistoriesTest {
    private static final String WRITES = """
            {"ts":1767261600000,"event":"call","op":"write","value":1}
            {"ts":1767261600010,"event":"return","op":"write","value":1}
            {"ts":1767261600020,"event":"call","op":"write","value":2}
            {"ts":1767261600030,"event":"return","op":"write","value":2}
            """;

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    joined-logs-index-restarts.jsonl   | 1 | time in ns, process
                    joined-logs-t-ns.jsonl             | 0 | time from t_ns, process
                    client-instead-of-process.jsonl    | 0 | process from client
                    cas-answered-false.jsonl           | 1 | response from value
                    maelstrom-console.log              | 1 | file order (no timestamps)
                    time-colon-map.edn                 | 1 | time in s
                    put-get-delete-text.jsonl          | 1 | time in ns
                    redis-set-get.jsonl                | 1 | time in ns
                    process-with-two-operations.jsonl  | 0 | time from t_ns
                    time-as-date.jsonl                 | 1 | time as a date
                    maelstrom-echo.edn                 | 1 | it returns Please echo 8
                    etcd-robustness.json               | 0 | model       etcd
                    dbcop-text.txt                     | 1 | strong-session-serializable
                    """)
    void verdictIsRight(String file, int exitCode, String text) throws IOException {
        Path path = folder.resolve(file);
        try (InputStream in = getClass().getResourceAsStream("/dev/orrery/scenarios/history/" + file)) {
            Files.write(path, Objects.requireNonNull(in).readAllBytes());
        }

        Outcome outcome = orrery("check", path.toString());

        assertEquals(exitCode, outcome.exitCode(), outcome.out() + outcome.err());
        assertTrue(outcome.out().contains(text), outcome.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | a,write,x,"007",0,1 b,read,x,"7",2,3
            0 | a,write,x,"007","00","01" b,read,x,"007","02","03"
            0 | a,write,x,007,0,1 b,read,x,7,2,3
            0 | a,write,1.1,1,0,1 a,write,1.10,2,2,3 b,read,1.1,1,4,5
            1 | a,write,1e3,1,0,1 b,read,1000,1,2,3
            0 | a,write,007,1,0,1 a,write,7,2,2,3 b,read,007,1,4,5
            """)
    void spellingDistinguishesKeysAndQuotedValues(int exitCode, String rows) throws IOException {
        String table = "client,op,key,value,start_ms,end_ms " + rows;
        Outcome outcome = orrery("check", file("padded.csv", table.replace(' ', '\n')));
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @Test
    void logsOfSeveralClientsAreJoinedByTheirTimes() throws IOException {
        String writer = file("writer.jsonl", WRITES);
        String reader = file("reader.jsonl", """
                {"timestamp":"2026-01-01 10:00:00,005","event":"call","op":"read"}
                {"timestamp":"2026-01-01 10:00:00,012","event":"return","op":"read","value":1}
                """);

        assertEquals(0, orrery("check", writer, reader).exitCode());
        Outcome late = orrery(
                "check",
                writer,
                file("late.jsonl", Files.readString(Path.of(reader)).replace(",0", ",9")));
        assertEquals(1, late.exitCode(), late.out());
        assertTrue(late.out().contains("late.jsonl returned 1, which write #1 by "), late.out());
    }

    @Test
    void errorInOneOfSeveralFilesNamesTheFile() throws IOException {
        String broken = file("broken.jsonl", "{\"ts\":1767261600000,\"event\":\"call\",\"op\":\"read\"}\n{\"ts\":");

        Outcome outcome = orrery("check", file("writer.jsonl", WRITES), broken);

        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().startsWith("error: " + broken + ":2:"), outcome.err());
    }

    @Test
    void filesWithoutTimesAreNotJoined() throws IOException {
        String untimed = file("untimed.jsonl", WRITES.replace("ts", "n"));

        Outcome outcome = orrery("check", file("writer.jsonl", WRITES), untimed);

        assertEquals(2, outcome.exitCode());
        assertTrue(
                outcome.err().contains("untimed.jsonl:1:1: the events in this file have no timestamps"), outcome.err());
    }

    @Test
    void valueOfAWholeDequeueIsItsAnswer() throws IOException {
        Outcome outcome = orrery("check", file("queue.csv", """
                client,operation,value,start_ms,end_ms
                a,enqueue,1,0,5
                a,enqueue,2,6,9
                b,dequeue,2,10,12
                b,dequeue,1,13,15
                """));

        assertTrue(outcome.out().contains("""
                        dequeue #2 by b returned 2, although 1, which enqueue #0 had enqueued earlier, was still there
                                #0  a  enqueue 1   from 0s to 5ms
                                #1  a  enqueue 2   from 6ms to 9ms
                                #2  b  dequeue: 2  from 10ms to 12ms
                              no order"""), outcome.out());
    }

    @Test
    void nullIsAnAnswerEvenIfThereAreNoOthers() throws IOException {
        Outcome outcome = orrery("check", file("gets.jsonl", """
                {"client":"a","op":"delete","key":"x","node":"n1","start":0,"end":5}
                {"client":"b","op":"get","key":"x","node":"n1","start":10,"end":15,"result":null}
                """));

        assertEquals(0, outcome.exitCode(), outcome.err());
        assertTrue(outcome.out().contains("model       key-value"), outcome.out());
    }

    @Test
    void stepsOfATransactionMayHaveAFieldOfTheirOwn() throws IOException {
        Outcome outcome = orrery("check", "--level", "snapshot-isolation", file("txn.jsonl", """
                {"session":"a","op":"txn","ops":[["r","x",null],["w","x",1]],"start":0,"end":5}
                {"session":"b","op":"txn","ops":[["r","x",null],["w","x",2]],"start":1,"end":6}
                """));

        assertEquals(1, outcome.exitCode(), outcome.err());
        assertTrue(outcome.out().contains("lost-update: "), outcome.out());
    }

    @Test
    void otherUsualNamesOfOperationsAreTranslated() throws IOException {
        String locks = file("locks.jsonl", """
                {"client":"a","op":"lock","start_ms":0,"end_ms":2,"result":true}
                {"client":"b","op":"lock","start_ms":3,"end_ms":4,"result":true}
                """);

        assertTrue(orrery("check", locks)
                .out()
                .contains("b was granted the lock by acquire #1, although a had held it since acquire #0"));
        assertEquals(1, orrery("check", "--model", "owner-mutex", locks).exitCode());
        String messages =
                file("messages.csv", "client,operation,value,start_ms,end_ms\na,send,1,0,5\nb,receive,1,6,7\n");
        assertEquals(0, orrery("check", messages).exitCode());
        assertEquals(
                1,
                orrery(
                                "check",
                                file(
                                        "other.csv",
                                        Files.readString(Path.of(messages)).replace("receive,1", "receive,2")))
                        .exitCode());
    }

    @Test
    void operationThatEndsBeforeItBeginsIsRefused() throws IOException {
        Outcome outcome = orrery("check", file("clock.csv", "client,op,value,start_ms,end_ms\na,write,1,10,5\n"));

        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("clock.csv:2:14: the operation ends before it starts"), outcome.err());
    }

    @Test
    void sessionGuaranteesAreCheckedForGetsAndPuts() throws IOException {
        Outcome outcome = orrery("check", "--level", "monotonic-reads", file("cache.jsonl", """
                {"client":"a","op":"put","key":"x","value":1,"start_ms":0,"end_ms":2}
                {"client":"a","op":"put","key":"x","value":2,"start_ms":3,"end_ms":4}
                {"client":"b","op":"get","key":"x","value":2,"start_ms":5,"end_ms":6}
                {"client":"b","op":"get","key":"x","value":1,"start_ms":7,"end_ms":8}
                """));

        assertEquals(1, outcome.exitCode(), outcome.out());
    }

    @Test
    void countsThatRedisAnsweredAreChecked() throws IOException {
        Outcome outcome = orrery("check", file("counter.jsonl", """
                {"client":"a","op":"INCR","start":0,"end":5,"result":1}
                {"client":"b","op":"INCR","start":10,"end":15,"result":1}
                {"client":"b","op":"GET","start":20,"end":25,"result":2}
                """));

        assertEquals(1, outcome.exitCode());
        assertTrue(outcome.out().contains("incr #1 by b returned 1, although the count was 2 after it"), outcome.out());
    }

    @Test
    void compressedHistoryIsRead() throws IOException {
        Path path = folder.resolve("history.jsonl.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(path))) {
            out.write(WRITES.getBytes(StandardCharsets.UTF_8));
        }

        // Writes alone give no check anything to examine. An unreadable file would exit with 2.
        assertEquals(3, orrery("check", path.toString()).exitCode());
    }

    @Test
    void binaryStoreOfJepsenNamesTheHistoryBesideIt() throws IOException {
        String store = file("test.jepsen", "JEPSEN\0\0\0\1");

        assertEquals(
                "error: " + store
                        + ":1:1: this is a binary Jepsen test store; check the history.edn in the same directory\n",
                orrery("check", store).err());
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
