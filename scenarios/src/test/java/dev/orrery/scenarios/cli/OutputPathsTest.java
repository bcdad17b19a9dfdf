package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.project.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the paths that scripts use: a repeated output, standard output, and {@code latest} without symbolic links. */
final class OutputPathsTest {
    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void writeInputs() throws IOException {
        WritingCommand.EXPORT.prepare(directory);
    }

    private Outcome run(String line) {
        return orrery(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("~", directory.toString()))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sweep ~/pass.yaml --out ~/runs --junit ~/out --seeds|1|2",
                "export ~/runs/latest --out ~/out --to|elle-json|csv",
                "balance -k ~/keys.txt --no-charts --no-ranking --out ~/out -n|a,b|a,b,c"
            })
    void secondResultReplacesTheFirstWithANote(String line, String first, String second) {
        assertFalse(run(line + " " + first).err().contains("note:"));
        Outcome outcome = run(line + " " + second);
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(
                outcome.err()
                        .matches("(?s).*note: replaced (the earlier result in )?"
                                + Pattern.quote(directory.resolve("out") + "\n")),
                outcome::err);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"PLAY", "PLAY_SITE", "VIEW"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a file name cannot contain control characters")
    @Tag("slow")
    void printedPathsAreEscaped(WritingCommand command) throws IOException {
        Path red = Files.createDirectory(directory.resolve("a\u001b[31m"));
        command.prepare(red);
        // The second command says that it replaces the output, or why it does not.
        for (int i = 0; i < 2; i++) {
            Outcome outcome = orrery(command.words(red, red.resolve(command.input)));
            assertFalse((outcome.out() + outcome.err()).contains("\u001b"), outcome::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "validate", "replay", "sweep", "check"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a file name cannot contain control characters")
    void pathOfAnInvalidFileIsEscaped(String command) throws IOException {
        Path file = Files.writeString(directory.resolve("a\u001b[31m.yaml"), "nme: typo\n");
        Outcome outcome = orrery(command, file.toString());
        String printed = outcome.out() + outcome.err();

        assertTrue(printed.contains("a\\u001b[31m"), printed);
        assertFalse(printed.contains("\u001b"), printed);
    }

    @Test
    void dataFileOfAScenarioIsAnInput() {
        Outcome outcome = orrery(
                "sweep",
                directory.resolve("pass.yaml").toString(),
                "--set",
                "workload.keys={file: keys.txt}",
                "--junit",
                directory.resolve("keys.txt").toString());
        assertTrue(outcome.err().contains("keys.txt: it is an input of this command"), outcome::toString);
    }

    @Test
    void scenarioInARunDirectoryReproducesTheRunInPlace() {
        Outcome outcome = run("run ~/runs/fail/0x7/scenario.yaml --seed 7 --out ~/runs");
        assertEquals(1, outcome.exitCode(), outcome::toString);
    }

    /** The history has only reads, so it is inconclusive. */
    @Test
    void historyIsFoundThroughALatestThatIsATextFile() throws IOException {
        Files.writeString(directory.resolve("latest"), "orrery-latest: runs/fail/0x7\n");
        assertEquals(3, run("check ~/latest/history.edn").exitCode());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replay ~/latest",
                "replay ~/latest/trace.jsonl",
                "validate ~/latest/scenario.yaml",
                "export ~/latest --to csv",
                "shrink ~/latest --budget 1",
                "explain ~/latest --points 2 --tries 1",
                "diff ~/latest ~/latest"
            })
    void latestMayBeATextFile(String line) throws IOException {
        Files.writeString(directory.resolve("latest"), "orrery-latest: runs/fail/0x7\n");
        Outcome outcome = run(line);
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    @Test
    @Tag("long")
    @Tag("reports")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there is no /dev/fd")
    void redirectedStandardOutputIsWrittenInOrder() throws Exception {
        Program.Outcome outcome = OrreryProcess.inShell(
                        directory, "\"$@\" && echo end", "replay", "runs/latest", "--junit", "/dev/fd/1")
                .run();
        assertTrue(outcome.out().matches("(?s)IDENTICAL .*\n<\\?xml .*</testsuite>\nend\n"), outcome::toString);
    }
}
