package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.sim.system.Linux;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mistakes of beginners, and the correct node without them. All runs have seed 1 unless they specify another. */
@Tag("slow")
final class MaelstromVerdictsTest {
    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void copyNode() throws IOException {
        assumeTrue(
                Linux.isHost() && Files.exists(Path.of("/usr/bin/python3")),
                "scripts run only on Linux, and this test needs /usr/bin/python3");
        try (InputStream in = MaelstromVerdictsTest.class.getResourceAsStream("maelstrom-node.py")) {
            Files.copy(in, folder.resolve("node.py"));
        }
        assertTrue(folder.resolve("node.py").toFile().setExecutable(true));
    }

    private Outcome maelstrom(String options, String mode) {
        List<String> words = new ArrayList<>(List.of(("maelstrom --time-limit 2 --rate 20 -w " + options
                        + (options.contains("--seed") ? "" : " --seed 1")
                        + (options.contains("--node-count") ? "" : " --node-count 1"))
                .split(" ")));
        words.addAll(List.of("--bin", folder.resolve("node.py").toString(), "--out", folder.toString(), "--", mode));
        return orrery(words.toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            echo --paranoid           | correct          | 0 | msgs-per-op 0
            echo                      | every-other-echo | 1 | answered missed its threshold
            echo                      | no-in-reply-to   | 1 | "echo_ok" was ignored, because its "in_reply_to"
            echo                      | wrong-src        | 1 | "src" must be the "node_id"
            echo                      | wrong-dest       | 1 | "dest" must be a client or one of
            echo                      | busy-polling     | 0 | matched the request
            echo                      | panic            | 1 | panic: the cause
            echo                      | extra-envelope   | 1 | the unknown field "time"
            unique-ids --node-count 3 | correct          | 0 | all unique
            broadcast                 | correct          | 0 | found at the end
            broadcast                 | extra-field      | 1 | remove the field "message"
            broadcast                 | null-msg-id      | 1 | "msg_id" must be an integer
            broadcast                 | value            | 1 | "messages" must be a list
            broadcast                 | object           | 1 | "messages" must be a list
            broadcast                 | slow-and-lossy   | 1 | by c1 on n0 is missing
            broadcast                 | no-writes        | 3 | succeeded, and the first error was: not-supported
            broadcast                 | no-final-read    | 3 | no final read succeeded
            kafka --concurrency 2n    | correct          | 0 | all in order
            kafka                     | no-offsets       | 1 | each message must be a pair [offset, message]
            kafka                     | no-commit        | 3 | in response to commit_offsets
            kafka --node-count 2      | correct          | 1 | on n1
            txn-rw-register           | only-reads       | 1 | must be the request's steps
            """)
    @Tag("long")
    @Tag("maelstrom")
    void nodeGetsItsVerdict(String options, String mode, int exitCode, String text) {
        Outcome outcome = maelstrom(options + (exitCode == 0 ? " -v" : ""), mode);
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains(text), outcome::toString);
    }

    @Tag("long")
    @Tag("maelstrom")
    @Test
    void messageStormEndsTheRun() {
        assertTrue(maelstrom("echo", "storm").out().contains("forwarded forever"));
    }

    @Test
    void nodeThatUsesTheProcessorsRandomInstructionIsNotDeterministic() throws IOException {
        assumeTrue(Files.readString(Path.of("/proc/cpuinfo")).contains(" rdrand"), "this test needs x86's rdrand");
        Outcome outcome = maelstrom("echo --paranoid", "rdrand");
        assertEquals(4, outcome.exitCode(), outcome::toString);
    }

    @Test
    void runStopsAtTheFirstWrongEcho() {
        assertTrue(maelstrom("echo -v", "command").out().contains("due: 1 ok"));
    }

    @Test
    void nodeCannotIssueWorkflowCommands() {
        String out = maelstrom("echo", "command").out();
        assertTrue(out.contains("error::y"), out);
        assertFalse(out.contains(" ::error") || out.contains("\n::error") || out.contains("##["), out);
    }

    @Test
    void concurrentCommandsTestTheirOwnPrograms() {
        for (int i = 0; i < 5; i++) {
            CompletableFuture<Outcome> wrong =
                    CompletableFuture.supplyAsync(() -> maelstrom("echo --seed 2", "wrong-src"));
            assertEquals(
                    List.of(0, 1),
                    List.of(
                            maelstrom("echo", "correct").exitCode(),
                            wrong.join().exitCode()));
        }
    }

    @Test
    void sweepCanBeResumed() {
        maelstrom("echo --seeds 2", "correct");
        Outcome outcome = maelstrom("echo --seeds 2 --resume", "correct");
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    @Test
    void keysRotate() throws IOException {
        maelstrom("kafka --max-writes-per-key 1", "correct");
        assertTrue(Files.readString(folder.resolve("maelstrom-kafka/0x1/history.edn"))
                .contains("\"12\""));
    }

    /** Docker's default profile rejects the three system calls in this filter. */
    @Test
    void nodeRunsWithAWarningUnderDockersRestrictions() throws IOException, InterruptedException {
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "the filter has x86-64 call numbers");
        String restricted = """
                import ctypes, os, struct, sys
                rules = struct.pack("HBBI", 0x20, 0, 0, 0)
                for personality_unshare_or_pidfd_getfd in (135, 272, 438):
                    rules += struct.pack("HBBIHBBI", 0x15, 0, 1, personality_unshare_or_pidfd_getfd, 6, 0, 0, 0x50001)
                rules = ctypes.create_string_buffer(rules + struct.pack("HBBI", 6, 0, 0, 0x7fff0000))
                prctl = ctypes.CDLL(None).prctl
                assert prctl(38, 1, 0, 0, 0) == 0 and prctl(22, 2, struct.pack("HP", 8, ctypes.addressof(rules)), 0, 0) == 0
                os.execv(sys.argv[1], sys.argv[1:])
                """;
        List<String> command = new ArrayList<>(List.of("/usr/bin/python3", "-c", restricted));
        command.addAll(
                List.of(Path.of(System.getProperty("java.home"), "bin/java").toString(), "-cp"));
        command.addAll(List.of(System.getProperty("java.class.path"), Orrery.class.getName()));
        command.addAll(List.of(
                "maelstrom -w kafka --node-count 1 --time-limit 2 --seed 1 --bin node.py -- correct".split(" ")));
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), out);
        assertTrue(out.contains("address randomization"), out);
    }
}
