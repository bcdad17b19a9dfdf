package dev.orrery.scenarios.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.RedisSlots;
import dev.orrery.reports.balance.Replication;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.keys.KeyReader;
import dev.orrery.scenarios.placement.KeyPlacementOutput;
import dev.orrery.scenarios.placement.NodeList;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PlaceCommandTest {

    @Test
    void printableBytesAreWrittenUnchanged() throws Exception {
        Placement redis = Algorithm.REDIS.place(Members.named("a", "b", "c"));
        // The last key has no end of line. The slots are 12182, 0 and 5061.
        assertEquals("foo\tc\t12182\tfoo\n\ta\t0\t\n{bar}1\ta\t5061\tbar\n", placed(redis, "foo\n\n{bar}1"));
        String notUtf8 = "\u00ff\u0001\r";
        assertTrue(placed(redis, notUtf8 + "\nfoo\n").startsWith("\u00ff\\u0001\\r\t"));
    }

    @Test
    void controlCharactersAreHashedUnchangedAndPrintedAsEscapes() throws Exception {
        // The bytes C2 9B are the control character CSI, and E2 82 AC are the euro sign.
        String key = "a\tb\u001b\u00c2\u009b\u00e2\u0082\u00ac";
        String shown = "a\\tb\\u001b\\u009b\u00e2\u0082\u00ac";
        assertEquals(
                shown + "\ta\t" + RedisSlots.slot(key.getBytes(ISO_8859_1)) + "\t" + shown + "\n",
                placed(Algorithm.REDIS.place(Members.named("a")), key));
    }

    @Test
    void onlyMovedKeysAreShown() throws Exception {
        Placement before = Algorithm.REDIS.place(Members.named("a", "b", "c"));
        Placement after = before.with(Members.named("a", "b"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        // The slots are 12182 and 5061; only the first one was owned by c.
        String summary = new KeyPlacementOutput(before, new Replication(1, false), false, out)
                .printMoves(lines("foo\nbar\n"), after);
        assertEquals("1 of 2 keys move; then most on a, 100.0%, and fewest on b, 0.0%", summary);
        assertTrue(out.toString(ISO_8859_1).matches("foo\tc\t[ab]\t12182\tfoo\n"), out.toString(ISO_8859_1));
    }

    private static KeyPlacementOutput.Keys lines(String keys) throws Exception {
        KeyReader reader = KeyReader.wholeLines(new ByteArrayInputStream(keys.getBytes(ISO_8859_1)), "");
        return () -> reader.next() ? reader.key() : null;
    }

    private static String placed(Placement placement, String keys) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new KeyPlacementOutput(placement, new Replication(1, false), false, out).printNodes(lines(keys));
        return out.toString(ISO_8859_1);
    }

    @Test
    void nodesAreReadFromAServerListOfLibketama(@TempDir Path folder) throws Exception {
        Path file =
                Files.writeString(folder.resolve("servers"), "#- Server -\t-Mem-#\n10.0.1.1:11211\t600\n\nb=2@east\n");
        assertEquals(
                "epoch 0 [10.0.1.1:11211=600.0, b=2.0@east]",
                NodeList.read("@" + file, null, null, "").members().toString());
        Files.writeString(file, "a\nb 1\na\n");
        String message = assertThrows(UnreadableFileException.class, () -> NodeList.read("@" + file, null, null, ""))
                .getMessage();
        assertEquals("error: " + file + ":3:1: a is already defined on line 1\n  | a\n  | ^", message);
    }

    @Test
    void invalidPlacementsAreExplained() {
        assertRefused("two nodes are named a", "--nodes", "a,b,a", "key");
        assertRefused("at least one node is required", "--nodes", "", "key");
        assertRefused("the weight of a must be a number, not 'x'", "--nodes", "a=x", "key");
        assertRefused(
                "--replicas must be from 1 to 2, the number of nodes, not 3",
                "--nodes",
                "a,b",
                "--replicas",
                "3",
                "key");
        assertRefused("unknown algorithm 'jmp', did you mean 'jump'?", "--algorithm", "jmp", "--nodes", "a", "key");
        assertRefused("rendezvous has no lookup table", "--algorithm", "rendezvous", "--nodes", "a", "--table");
        assertRefused(
                "jump does not support weights, but a has weight 2.0 and b 1.0",
                "--algorithm",
                "jump",
                "--nodes",
                "a=2,b",
                "key");
    }

    /** The paper's formula, for a key at which an int overflows. */
    @Test
    void hashedKeysAreNotHashedAgain() throws Exception {
        Placement jump = Algorithm.JUMP.place(Members.named("a", "b", "c", "d"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new KeyPlacementOutput(jump, new Replication(1, false), true, out)
                .printNodes(lines("7036915148532262134\n0x61a8250b5ed4a4f6\n"));
        assertEquals("7036915148532262134\td\n0x61a8250b5ed4a4f6\td\n", out.toString(ISO_8859_1));
        assertRefused(
                "'key' is not a hash: use an integer from 0 to 2^64-1, in decimal or with 0x in hexadecimal",
                "--nodes",
                "a",
                "--hashed",
                "key");
        assertRefused(
                "redis has a fixed hash function, so it does not work with --hashed",
                "--algorithm",
                "redis",
                "--nodes",
                "a",
                "--hashed",
                "1");
    }

    @Test
    void clientSelectsTheVariantOfKetama() {
        assertRefused(
                "--client works only with --algorithm ketama or kafka",
                "--nodes",
                "a",
                "--client",
                "libmemcached",
                "key");
        assertRefused(
                "unknown client 'libmemcache', did you mean 'libmemcached'?",
                "--algorithm",
                "ketama",
                "--nodes",
                "a",
                "--client",
                "libmemcache",
                "key");
    }

    /** A key with bytes that Java cannot decode would be placed on another node. */
    @Test
    void keyOutsideTheLocaleIsRejected() {
        assertRefused(
                "'\uFFFD' contains bytes that are not valid in this locale: write it to a file (--keys FILE, --nodes @FILE), or set"
                        + " LC_ALL=C.UTF-8",
                "--nodes",
                "a,b,c",
                "\uFFFD");
    }

    private static void assertRefused(String message, String... words) {
        String[] command = new String[words.length + 1];
        command[0] = "place";
        System.arraycopy(words, 0, command, 1, words.length);
        CommandLineRun.Outcome outcome = CommandLineRun.orrery(command);
        assertEquals("error: " + message + "\ntry: orrery place --help\n", outcome.err());
        assertEquals(ExitCode.USAGE, outcome.exitCode());
    }
}
