package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.regression.TestNote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands accept a run directory whose system only a JUnit test can create. The seed is 1. */
final class JUnitFilesTest {
    private static final String COMMAND = "mvn test -Dtest='Store#reads' -Dorrery.seed=0x1 -Dorrery.explain=true";
    private static Path run;

    @BeforeAll
    static void storeARun(@TempDir Path directory) throws IOException {
        String text = "name: reads\nsystem: raft-kv\nduration: 1s\nworkload: register\n";
        Path file = Files.writeString(directory.resolve("reads.yaml"), text);
        orrery("run", file.toString(), "--seed", "1", "--trace", "--out", directory.toString());
        run = directory.resolve("reads/0x1");
        Files.writeString(run.resolve("scenario.yaml"), text.replace("raft-kv", "store") + TestNote.comment(COMMAND));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mermaid", "perfetto", "csv", "hlog", "jepsen-edn"})
    void exportNeedsNoSystem(String format) {
        CommandLineRun.Outcome exported = orrery("export", run.toString(), "--to", format);
        assertEquals(0, exported.exitCode(), exported.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"explain", "shrink"})
    void commandThatNeedsTheSystemNamesTheTest(String command) {
        CommandLineRun.Outcome outcome = orrery(command, run.toString());
        assertTrue(outcome.exitCode() == 2 && outcome.err().contains(COMMAND), outcome::toString);
    }
}
