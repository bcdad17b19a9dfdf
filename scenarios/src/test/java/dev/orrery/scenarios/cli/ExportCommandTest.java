package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.source.RunArgument;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of exporting runs; exports of histories are tested by {@link CheckCommandTest}. */
final class ExportCommandTest {
    private static final String RAFT = """
            name: short
            system: {name: raft-kv, nodes: 3}
            duration: 500ms
            workload: {name: register, clients: 1, rate: 20/s}
            """;

    @TempDir
    private Path folder = Path.of("");

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    @Test
    void unknownFormatListsAllFormats() {
        Outcome outcome = orrery("export", "raft-steady", "--to", "pdf");
        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().startsWith("error: cannot write the format 'pdf' ("), outcome::err);
        assertTrue(outcome.err().contains("tla, "), outcome::err);
    }

    @Test
    void folderAndScenarioWithSeedGiveTheSameExport() throws IOException {
        String scenario = file("short.yaml", RAFT);
        String runs = folder.resolve("runs").toString();
        orrery("run", scenario, "--seed", "7", "--out", runs, "-q");

        Outcome fromFolder = orrery("export", runs + "/short/0x7", "--to", "tla");
        assertEquals(0, fromFolder.exitCode(), fromFolder.err());
        assertTrue(fromFolder.out().startsWith("---- MODULE RaftTrace ----\n"), fromFolder.out());
        assertEquals(fromFolder, orrery("export", scenario, "--seed", "7", "--to", "tla"));
    }

    @Test
    void runThatDiffersFromItsFolderIsNotExported() throws IOException {
        String runs = folder.resolve("runs").toString();
        orrery("run", file("short.yaml", RAFT), "--seed", "7", "--out", runs, "-q");
        Path scenario = folder.resolve("runs/short/0x7/scenario.yaml");
        Files.writeString(scenario, RAFT.replace("20/s", "21/s"));

        Outcome changed = orrery("export", runs + "/short/0x7", "--to", "tla", "-o", file("kept.tla", "before"));
        assertEquals(4, changed.exitCode(), changed.err());
        assertTrue(changed.err().contains("or its scenario was changed"), changed.err());
        assertEquals("before", Files.readString(folder.resolve("kept.tla")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "middle", "end"})
    void traceThatLacksAPartIsReplacedByARerun(String part) throws IOException {
        String runs = folder.resolve("runs").toString();
        orrery("run", file("short.yaml", RAFT), "--seed", "7", "--out", runs, "--trace", "-q");
        Outcome whole = orrery("export", runs + "/short/0x7", "--to", "perfetto");
        assertTrue(whole.out().contains("flow_in"), whole::err);

        Path trace = folder.resolve("runs/short/0x7/trace.jsonl");
        List<String> lines = Files.readAllLines(trace);
        switch (part) {
            case "start" -> {
                try (OutputStream out = Files.newOutputStream(trace)) {
                    RunArgument run = RunArgument.read(runs + "/short/0x7", null);
                    Runs.run(run.subject(), run.seed(), RunOptions.DEFAULT.recording(new Recording.Last(20, true)))
                            .writeTrace(out);
                }
            }
            case "middle" -> {
                lines.subList(20, 60).clear();
                Files.write(trace, lines);
            }
            default -> Files.write(trace, lines.subList(0, 20));
        }
        assertEquals(whole, orrery("export", runs + "/short/0x7", "--to", "perfetto"));
    }

    @Test
    void onlyAWholeTraceIsExportedIfTheRerunDiffers() throws IOException {
        String runs = folder.resolve("runs").toString();
        orrery("run", file("short.yaml", RAFT), "--seed", "7", "--out", runs, "--trace", "-q");
        Files.writeString(folder.resolve("runs/short/0x7/scenario.yaml"), RAFT.replace("20/s", "21/s"));
        assertEquals(0, orrery("export", runs + "/short/0x7", "--to", "mermaid").exitCode());

        Path trace = folder.resolve("runs/short/0x7/trace.jsonl");
        Files.write(trace, Files.readAllLines(trace).subList(0, 20));
        Outcome truncated = orrery("export", runs + "/short/0x7", "--to", "mermaid");
        assertEquals(4, truncated.exitCode(), truncated.err());
        assertEquals("", truncated.out());
    }

    @Test
    void tlaNeedsRaftOrTransactions() throws IOException {
        Outcome none = orrery("export", file("none.yaml", Brittle.text("none")), "--seed", "1", "--to", "tla");
        assertEquals(2, none.exitCode());
        assertTrue(
                none.err().startsWith("error: tla exports only runs of Raft and of transaction commit, and "),
                none.err());
    }

    @Test
    void singleKeyIsExportedAsOneObject() throws IOException {
        String history = file("keyed.edn", """
                {:process 0 :type :invoke :f :write :value ["x" 1]}
                {:process 1 :type :invoke :f :write :value [5 2]}
                {:process 0 :type :ok :f :write :value ["x" 1]}
                {:process 1 :type :ok :f :write :value [5 2]}
                """);

        assertEquals(
                new Outcome(
                        0, "INFO  jepsen.util - 1\t:invoke\t:write\t2\nINFO  jepsen.util - 1\t:ok\t:write\t2\n", ""),
                orrery("export", history, "--to", "jepsen-log", "--key", "5"));
        assertTrue(
                orrery("export", history, "--to", "jepsen-log").err().contains("select one key with --key"),
                "which option helps");
        assertTrue(
                orrery("export", history, "--to", "jepsen-log", "--key", "y")
                        .err()
                        .startsWith("error: this history has no key y; its keys are x, 5\n"),
                "which keys there are");
    }

    @Test
    void valuesWithKeysCauseAWarning() throws IOException {
        String history = file("keyed.edn", "{:process 0 :type :invoke :f :write :value [\"x\" 1]}\n");

        Outcome whole = orrery("export", history, "--to", "jepsen-edn");
        assertEquals(0, whole.exitCode());
        assertTrue(whole.out().contains(":value [\"x\" 1]"), whole.out());
        assertTrue(whole.err().startsWith("warning: each value includes its key, "), whole.err());
        assertEquals(
                "",
                orrery("export", history, "--to", "jepsen-edn", "--key", "x").err());
        assertEquals("", orrery("export", history, "--to", "porcupine-json").err());
    }

    @Test
    void historyCannotBeExportedAsARun() throws IOException {
        String history = file("history.edn", "{:process 0 :type :invoke :f :read}\n");

        Outcome outcome = orrery("export", history, "--to", "csv");
        assertEquals(2, outcome.exitCode());
        assertTrue(
                outcome.err()
                        .startsWith("error: " + history
                                + " is a history, but csv is a run format; the history formats are"
                                + " jepsen-edn, "),
                outcome.err());
        assertTrue(
                orrery("export", "raft-steady", "--to", "csv", "--key", "x")
                        .err()
                        .startsWith("error: --key works only with history formats, but csv is a run format"),
                "which formats have keys");
    }
}
