package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.project.ProjectFiles;
import dev.orrery.sim.system.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Programs in C, Rust, Go and Python. The sources of the compiled ones lie beside them. */
final class MaelstromCommandTest {
    private static final Path NODES = ProjectFiles.root().resolve("examples/maelstrom");

    @TempDir
    private Path folder = Path.of("");

    private Path program = Path.of("");

    @BeforeEach
    void copyProgram() throws IOException {
        program = folder.resolve("broadcast.wasm");
        Files.copy(NODES.resolve("broadcast.wasm"), program);
    }

    private Outcome maelstrom(String workload, String... words) {
        String[] all = new String[words.length + 7];
        String[] first = {"maelstrom", "-w", workload, "--bin", program.toString(), "--out", folder.toString()};
        System.arraycopy(first, 0, all, 0, first.length);
        System.arraycopy(words, 0, all, first.length, words.length);
        return orrery(all);
    }

    private String digest() throws IOException {
        Path result = folder.resolve("maelstrom-broadcast/0x1/result.json");
        return JsonMapper.shared().readTree(result).path("digest").asString();
    }

    @Test
    void correctProgramPassesInSpiteOfPartitionsAndRepeatsItself() throws IOException {
        String[] words = {"--time-limit", "20", "--rate", "10", "--nemesis", "partition", "--seed", "1"};
        Outcome outcome = maelstrom("broadcast", words);
        assertEquals(0, outcome.exitCode(), outcome::toString);
        String digest = digest();
        maelstrom("broadcast", words);
        assertEquals(digest, digest());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"name: script|true", "name: list-append, options: {pause: 5ms}|true", "name: list-append|false"})
    void warningSaysThatAProgramGetsNoInteractiveTransactions(String workload, boolean warns) throws IOException {
        Path file = Files.writeString(
                folder.resolve("own.yaml"),
                "{name: own, duration: 1s, system: {name: wasm, nodes: 1, options: {program: '" + program
                        + "'}}, workload: {clients: 2, " + workload + "}}");
        Outcome outcome = orrery("validate", file.toString());
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertEquals(
                warns, outcome.toString().contains("receives each transaction as a single request"), outcome::toString);
    }

    /** The expected figure is computed from the counts of each kind of message. */
    @Test
    void messagesForEachOperationAreThoseBetweenServers() throws IOException {
        Outcome outcome =
                maelstrom("broadcast", "--time-limit", "5", "--seed", "1", "--json", "--threshold", "messages/op < 1");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        JsonNode result = JsonMapper.shared().readTree(outcome.out());
        double gossip = result.path("messages")
                .valueStream()
                .filter(kind -> kind.path("type").asString().startsWith("gossip"))
                .mapToLong(kind -> kind.path("sent").asLong())
                .sum();
        assertTrue(gossip > 0, outcome::toString);
        assertEquals(
                gossip / result.at("/operations/ok").asLong(),
                Double.parseDouble(result.at("/thresholds/0/value").asString()),
                0.005);
    }

    /** The node gossips every 100 ms, and a message takes 200 ms. Clients have no latency. */
    @Test
    void stableLatencyIsTheIntervalOfGossipAndOneHop() {
        Outcome outcome = maelstrom(
                "broadcast",
                "--time-limit",
                "2",
                "--rate",
                "200",
                "--latency",
                "200",
                "--node-count",
                "2",
                "--seed",
                "1",
                "--threshold",
                "stable-latency.max <= 301ms",
                "--threshold",
                "stable-latency.max > 270ms",
                "--threshold",
                "op-latency.p50 < 1ms",
                "--availability",
                "0.99");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("stable-latency p50 2"), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --node-count=0           | --node-count must be from 1
            --rate=-1                | --rate must be greater than 0
            --nemesis-interval=0     | --nemesis-interval must be greater than 0
            --nemesis=kill           | --nemesis can only be partition
            --availability=2         | a number from 0 to 1
            --readable=.             | --readable applies only to scripts
            --concurrency=n          | such as 10 or 2n
            --threshold=messages/op  | is not a threshold
            --threshold=message/op<3 | messages/op'?
            """)
    void wrongOptionIsRefusedWithItsCure(String option, String text) {
        Outcome outcome = maelstrom("broadcast", option);
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().contains(text), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exit      | exited with status 3
            chat      | is not a JSON object
            stray     | which does not exist
            crash     | out of bounds memory access
            escape    | exited with status 4
            mute      | flush stdout
            """)
    void faultyProgramEndsTheRunWithItsLastLines(String fault, String text) {
        assertTrue(failure(fault, text).contains("about to " + fault));
    }

    @Tag("long")
    @Tag("maelstrom")
    @ParameterizedTest
    @CsvSource({"loop, never waits", "flood, never waits", "eat, needs more than 512 MB"})
    void programThatUsesUpTheMachineEndsTheRun(String fault, String text) {
        failure(fault, text);
    }

    private String failure(String fault, String text) {
        program = NODES.resolve("faulty.wasm");
        Outcome outcome = maelstrom("echo", "--time-limit", "10", "--node-count", "1", "--seed", "1", "--", fault);
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("the program on n0 "), outcome::toString);
        assertTrue(outcome.out().contains(text), outcome::toString);
        return outcome.out();
    }

    @Test
    void programInRustNeedsTheNameOfItsNodeForUniqueIdentifiers() {
        program = NODES.resolve("ids.wasm");
        assertEquals(
                1, maelstrom("unique-ids", "--time-limit", "5", "--seed", "1").exitCode());
        assertEquals(
                0,
                maelstrom("unique-ids", "--time-limit", "5", "--seed", "1", "--", "named")
                        .exitCode());
    }

    /** The scenario that the command writes takes any fault. */
    @Tag("long")
    @Tag("maelstrom")
    @Test
    void killTakesTheMessagesOfAProgramThatStoresNothing() throws IOException {
        maelstrom("broadcast", "--time-limit", "20", "--rate", "10", "--seed", "1");
        Path scenario = folder.resolve("maelstrom-broadcast.yaml");
        Files.writeString(scenario, Files.readString(scenario) + """
                faults: [{kill: {target: {nodes: [n1, n2, n3, n4, n5]}, restart-after: 1s}, at: 19s}]
                heal: {at: 20s, core: all}
                """);
        String[] run = {"run", scenario.toString(), "--seed", "1", "--out", folder.toString()};
        Outcome forgets = orrery(run);
        assertEquals(1, forgets.exitCode(), forgets::toString);
        assertTrue(forgets.out().contains("eventual"), forgets::toString);
        Path smaller = folder.resolve("shrunk.yaml");
        Outcome shrunk = orrery("shrink", scenario.toString(), "--seed", "1", "--out", smaller.toString());
        assertEquals(0, shrunk.exitCode(), shrunk::toString);

        Files.writeString(
                scenario,
                Files.readString(smaller).replace("options: {program", "options: {arguments: store, program"));
        Outcome stores = orrery(run);
        assertEquals(0, stores.exitCode(), stores::toString);
    }

    private static void assumeScriptsRun() {
        assumeTrue(
                Linux.isHost() && Files.exists(Path.of("/usr/bin/python3")),
                "scripts run only on Linux, and this test needs /usr/bin/python3");
    }

    private void usePython(String source) throws IOException {
        assumeScriptsRun();
        program = folder.resolve("script.py");
        Files.copy(NODES.resolve("node.py"), folder.resolve("node.py"));
        Files.writeString(program, source);
        assertTrue(program.toFile().setExecutable(true));
    }

    /** Each request waits for a sleeping thread, a timeout and a service, which the partition must not cut off. */
    @Test
    @Tag("slow")
    @Tag("platform")
    void threadsOfAScriptWaitInVirtualTimeAndRepeatThemselves() throws IOException {
        usePython("""
                #!/usr/bin/python3
                import asyncio, os, random, threading, time, node
                @node.handler
                def generate(body, src):
                    asyncio.run(asyncio.to_thread(time.sleep, 0.25))
                    threading.Event().wait(0.5)
                    return {"id": [node.ask("lin-tso", type="ts")["ts"], random.random(), time.time(), os.getpid(), id(node)]}
                node.run()
                """);
        Outcome outcome = maelstrom(
                "unique-ids",
                "--time-limit",
                "6",
                "--node-count",
                "2",
                "--concurrency",
                "50",
                "--nemesis",
                "partition",
                "--seed",
                "1",
                "--availability",
                "total",
                "--threshold",
                "op-latency.p50 >= 750ms",
                "--threshold",
                "op-latency.p50 < 752ms",
                "--paranoid");
        // The script's id(node) is a memory address.
        assumeFalse(outcome.err().contains("address randomization"), outcome::err);
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    @Tag("long")
    @Tag("maelstrom")
    @Test
    void scriptThatUsesTooMuchMemoryEndsTheRun() throws IOException {
        usePython("#!/usr/bin/python3\ndata = b'x' * (1100 << 20)\nwhile True: pass\n");
        Outcome outcome = maelstrom("echo", "--time-limit", "5", "--node-count", "1", "--seed", "1");
        assertTrue(outcome.out().contains("needs more than 1 GB"), outcome::toString);
    }

    /** Two copies: a read may miss an earlier write, and both copies have it in the end. */
    @Test
    void lastWriteWinsServiceAnswersWithOldValuesAndConverges() throws IOException {
        usePython("""
                #!/usr/bin/python3
                import node
                @node.handler
                def echo(body, src):
                    stale = 0
                    for value in range(20):
                        node.ask("lww-kv", type="write", key="k", value=value)
                        stale += node.ask("lww-kv", type="read", key="k").get("value") != value
                    last = [node.ask("lww-kv", type="read", key="k").get("value") for _ in range(60)]
                    is_right = 0 < stale < 20 and last[40:] == [19] * 20
                    return {"echo": body["echo"] if is_right else [stale, last]}
                node.run()
                """);
        Outcome outcome = maelstrom("echo", "--time-limit", "1", "--node-count", "1", "--seed", "1");
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    @Test
    void nativeProgramRunsAsAProcess() throws IOException {
        assumeScriptsRun();
        program = Path.of("/usr/bin/python3");
        // A program argument cannot contain a space, but the path of the sources can.
        String node = Files.copy(NODES.resolve("echo.py"), folder.resolve("argument.py"))
                .toString();
        Outcome outcome = maelstrom(
                "echo",
                "--time-limit",
                "2",
                "--node-count",
                "1",
                "--seed",
                "1",
                "--readable",
                node,
                "--",
                node,
                "reply");
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    @Test
    void replayAndExplanationSayThatTheProgramWasChanged() throws IOException {
        maelstrom("echo", "--time-limit", "1", "--node-count", "1", "--seed", "1");
        String run = folder.resolve("maelstrom-echo/0x1").toString();
        assertFalse(orrery("replay", run).out().contains("was changed"));
        // An empty custom section.
        Files.write(program, new byte[] {0, 2, 1, 'x'}, StandardOpenOption.APPEND);
        String change = "these inputs have changed: " + program;
        assertTrue(orrery("replay", run).out().replaceAll("\\s+", " ").contains(change));
        Outcome explained = orrery("explain", run, "-v");
        assertTrue(explained.err().contains(change), explained::toString);
        assertTrue(explained.out().contains("(4 reruns"), explained::toString);
        assertTrue(explained.out().contains("body: {type: \"echo\""), explained::toString);
    }

    /** The next command replaces the scenario that this one has written. */
    @Test
    void failureIsReproducedFromTheScenarioInItsFolder() {
        Outcome outcome = maelstrom("echo", "--time-limit", "1", "--node-count", "1", "--seed", "1");
        assertTrue(
                outcome.out().contains(Path.of("maelstrom-echo/0x1/scenario.yaml") + " --seed 0x1"), outcome::toString);
    }

    @Test
    void partitionsTakeTheShapesOfMaelstromInTurn() throws IOException {
        Outcome outcome = maelstrom(
                "broadcast", "--time-limit", "8", "--nemesis", "partition", "--nemesis-interval", "1", "--seed", "1");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertEquals(
                List.of("halves", "isolate", "majorities-ring", "minority-third"),
                Pattern.compile("shape: ([a-z-]+)")
                        .matcher(Files.readString(folder.resolve("maelstrom-broadcast.yaml")))
                        .results()
                        .map(shape -> shape.group(1))
                        .toList());
    }

    @Test
    void summaryOfASweepDoesNotGrowWithTheLogsOfItsPrograms() throws IOException {
        usePython("#!/usr/bin/python3\nimport sys, node\nprint('a line of the log', file=sys.stderr)\nnode.run()\n");
        Outcome outcome =
                maelstrom("echo", "--time-limit", "1", "--rate", "0.001", "--nodes", "n1", "--seeds", "2", "--json");
        assertTrue(outcome.out().contains("coverage"), outcome::toString);
        assertFalse(outcome.out().contains("a line of the log"), outcome::toString);
    }

    @Test
    void sweepTracesEachSeedOnRequest() throws IOException {
        Outcome outcome = maelstrom("broadcast", "--time-limit", "2", "--rate", "10", "--seeds", "1..2", "--trace");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(Files.size(folder.resolve("maelstrom-broadcast/0x1/trace.jsonl")) > 0);
        assertTrue(Files.size(folder.resolve("maelstrom-broadcast/0x2/trace.jsonl")) > 0);
    }

    @Test
    void commandsOfMaelstromNameTheirCounterparts() {
        assertTrue(orrery("test", "-w", "echo").err().contains("orrery maelstrom test"));
        assertTrue(orrery("maelstrom", "serve").err().contains("orrery view runs/latest"));
    }

    @Test
    void shellScriptWithAPipelineCanStartTheNode() throws IOException {
        assumeTrue(Files.exists(Path.of("/bin/bash")), "this test needs /bin/bash");
        usePython("#!/bin/bash\nword=$(echo reply | cat)\n/usr/bin/python3 \"${0%/*}/echo.py\" $word\n");
        Files.copy(NODES.resolve("echo.py"), folder.resolve("echo.py"));
        Outcome outcome = maelstrom("echo", "--time-limit", "5", "--node-count", "1", "--seed", "1");
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    @Test
    void scriptWhoseInterpreterCannotBeFoundIsRefused() throws IOException {
        usePython("#!/usr/bin/python0\n");
        assertTrue(maelstrom("echo").err().contains("the interpreter '/usr/bin/python0' in the shebang line"));
        Files.writeString(program, "#!/usr/bin/python3\r\n");
        assertTrue(maelstrom("echo").err().contains("Windows line endings"));
    }

    @Test
    @Tag("slow")
    void scriptThatWritesWithoutEndEndsTheRun() throws IOException {
        usePython("#!/usr/bin/python3\nimport sys\nwhile True: print('x' * 1000, file=sys.stderr)\n");
        Outcome outcome = maelstrom("echo", "--time-limit", "5", "--node-count", "1");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("never waits for a message or a timer"), outcome::toString);
    }

    @Test
    @Tag("slow")
    void scriptThatPollsWhileMessagesArriveEndsTheRun() throws IOException {
        usePython("""
                #!/usr/bin/python3
                import json, os
                init = json.loads(input())
                print(json.dumps({"src": init["dest"], "dest": init["src"], "body": {"type": "init_ok", "in_reply_to": 1}}))
                input()
                for call in range(300000): os.getrandom(1)
                """);
        Outcome outcome =
                maelstrom("echo", "--node-count", "1", "--rate", "1000", "--concurrency", "200", "--seed", "1");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("never waits"), outcome::toString);
    }

    @Test
    void answerOfTheWrongTypeEndsTheRun() throws IOException {
        usePython("""
                #!/usr/bin/python3
                import node
                @node.handler
                def echo(body, src):
                    node.send(src, type="echo", in_reply_to=body["msg_id"])
                node.run()
                """);
        Outcome outcome = maelstrom("echo", "--time-limit", "5", "--node-count", "1", "--seed", "1");
        assertTrue(outcome.out().contains("the type must be \"echo_ok\""), outcome::toString);
    }

    @Test
    void scriptThatEndsTellsItsLastLines() throws IOException {
        usePython("#!/usr/bin/python3\nraise RuntimeError('no configuration')\n");
        Outcome outcome = maelstrom("echo", "--time-limit", "5");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("exited with status 1"), outcome::toString);
        assertTrue(outcome.out().contains("RuntimeError: no configuration"), outcome::toString);
    }

    @Test
    void programThatDoesNotAnswerAsAskedFails() {
        Outcome outcome = maelstrom("echo", "--time-limit", "5", "--seed", "1");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("\"echo\" must be present"), outcome::toString);
    }

    @Test
    void fileOfAnotherKindNamesTheCommandThatCompilesIt() throws IOException {
        Files.writeString(program, "\u007fELF");
        Outcome outcome = maelstrom("echo");
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().contains("GOOS=wasip1"), outcome::toString);
        assertFalse(Files.exists(folder.resolve("maelstrom-echo.yaml")));
    }
}
