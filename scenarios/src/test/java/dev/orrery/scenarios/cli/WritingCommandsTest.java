package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.Program.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Tests of every {@link WritingCommand} with an output that is an input, a user's file, a full disk, Ctrl-C and a second command. */
final class WritingCommandsTest {
    private static final Set<String> ONLY_PRINTING =
            Set.of("list", "validate", "diff", "check", "place", "schema", "completion", "help", "bench");

    /** Starts the command without a browser on its search path. */
    private static final String START = "PATH=/nonexistent exec \"$@\"";

    @TempDir
    private Path directory = Path.of("");

    static Stream<WritingCommand> inProcess() {
        return Stream.of(WritingCommand.values()).filter(command -> !command.needsProcess());
    }

    static Stream<WritingCommand> protectingFiles() {
        return inProcess().filter(command -> command != WritingCommand.EXPORT);
    }

    static Stream<WritingCommand> withInput() {
        return inProcess().filter(command -> !command.input.isEmpty());
    }

    static Stream<WritingCommand> needingProcess() {
        return Stream.of(WritingCommand.values()).filter(WritingCommand::needsProcess);
    }

    /** Omits the further outputs of a command, because each process costs seconds. */
    static Stream<WritingCommand> firstOfEachCommand() {
        Set<String> seen = new HashSet<>();
        return Stream.of(WritingCommand.values())
                .filter(command ->
                        command == WritingCommand.MERGE || seen.add(command.line.split(" ", 2)[0]));
    }

    @Test
    void tableHasEveryCommandAndOutputOption() {
        assertEquals(List.of(), missing(CommandLineRun.commands()));
    }

    private static List<String> missing(CommandLine parent) {
        List<String> missing = new ArrayList<>();
        for (CommandLine command : parent.getSubcommands().values()) {
            String name = command.getCommandSpec().qualifiedName().substring("orrery ".length());
            List<String> needed = new ArrayList<>(ONLY_PRINTING.contains(name) ? List.of() : List.of(name));
            command.getCommandSpec().options().stream()
                    .filter(option -> !option.hidden())
                    .filter(option ->
                            option.type() == Path.class || FileArguments.OUTPUTS.contains(option.longestName()))
                    .filter(option -> !option.longestName().equals("--bin"))
                    .forEach(option -> needed.add(name + " .*" + option.longestName()));
            needed.removeIf(
                    start -> Stream.of(WritingCommand.values()).anyMatch(row -> row.line.matches(start + " .*")));
            missing.addAll(needed);
            missing.addAll(missing(command));
        }
        return missing;
    }

    @ParameterizedTest
    @MethodSource("withInput")
    void outputThatIsAnInputIsRejected(WritingCommand command) throws Exception {
        Path output = prepare(command);
        Files.copy(directory.resolve(command.input), output);
        Path otherSpelling = directory.resolve("out/../out").resolve(command.output);
        assertRejected(command, otherSpelling, ": it is an input of this command; choose another output path");
    }

    @ParameterizedTest
    @MethodSource("protectingFiles")
    void fileOfTheUserIsNotReplaced(WritingCommand command) throws Exception {
        Files.setLastModifiedTime(Files.writeString(prepare(command), "mine"), FileTime.fromMillis(0));
        assertRejected(
                command,
                directory.resolve(command.input),
                command == WritingCommand.NEW
                        ? "use -f to overwrite it"
                        : "; move or delete it, or choose another output path");
    }

    @Test
    @Tag("long")
    @Tag("reports")
    void pageThatIsAnInputIsRejected() throws Exception {
        outputThatIsAnInputIsRejected(WritingCommand.PLAY);
    }

    @ParameterizedTest
    @Tag("long")
    @Tag("reports")
    @MethodSource("needingProcess")
    void pageOfTheUserIsNotReplaced(WritingCommand command) throws Exception {
        fileOfTheUserIsNotReplaced(command);
    }

    private void assertRejected(WritingCommand command, Path input, String message) throws Exception {
        Map<Path, String> before = files();
        Outcome outcome = run(command, input);
        assertEquals(command.exitCodeIfUnwritable(), outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().contains(message), outcome::toString);
        assertTrue(
                outcome.err()
                        .contains(
                                directory.resolve("out").resolve(command.output).toString()),
                outcome::toString);
        assertEquals(before, files());
    }

    @ParameterizedTest
    @Tag("long")
    @Tag("reports")
    @EnumSource
    void fullDiskLeavesTheEarlierResult(WritingCommand command) throws Exception {
        Path output = prepare(command);
        // The limit is in blocks of 512 or 1,024 bytes. Smaller files succeed, and this file fails part of the way.
        long blocks = writeEarlierResult(command, output) / 2_048;
        Map<Path, String> before = files();
        Outcome outcome = start(command, "{ (ulimit -f " + blocks + "; " + START + "); echo \"exit $?\"; } 2>&1 | cat")
                .end();
        assertTrue(
                outcome.out().matches("(?s).*: cannot write .*exit " + command.exitCodeIfUnwritable() + "\n"),
                outcome::toString);
        assertEquals(before, files());
    }

    @ParameterizedTest
    @Tag("long")
    @Tag("reports")
    @MethodSource("firstOfEachCommand")
    void interruptLeavesAWholeResult(WritingCommand command) throws Exception {
        assumeTrue(Program.canBeInterrupted(), "this build runs in the background, where Ctrl-C is ignored");
        Path output = prepare(command);
        writeEarlierResult(command, output);
        Set<Path> before = files().keySet();
        Program.Started started = startAndAwaitDraft(command, output);
        started.interrupt();
        Outcome outcome = started.end();
        // A command that writes one small file can finish before the signal arrives.
        assertTrue(Set.of(0, 1, 130).contains(outcome.exitCode()), outcome::toString);
        assertWhole(command, output, before);
    }

    @ParameterizedTest
    @Tag("long")
    @Tag("reports")
    @MethodSource("firstOfEachCommand")
    void twoCommandsAtOnceLeaveAWholeResult(WritingCommand command) throws Exception {
        Path output = prepare(command);
        writeEarlierResult(command, output);
        Set<Path> before = files().keySet();
        Program.Started started = startAndAwaitDraft(command, output);
        Outcome second = run(command, directory.resolve(command.input));
        List<Outcome> both = List.of(started.end(), second);
        assertEquals(
                command == WritingCommand.NEW ? 1 : 2,
                both.stream().filter(outcome -> outcome.exitCode() < 2).count(),
                both::toString);
        assertTrue(Files.size(output) > 0);
        assertWhole(command, output, before);
    }

    /** Asserts that no file is missing or left over, and that all files are as the manifest lists them. */
    private void assertWhole(WritingCommand command, Path output, Set<Path> before) throws IOException {
        Map<Path, String> after = files();
        if (command.neverReplaces()) {
            after.remove(output);
        }
        assertEquals(before, after.keySet());
        Path manifest = output.resolveSibling(".orrery-files");
        for (String line : Files.exists(manifest) ? Files.readAllLines(manifest) : List.<String>of()) {
            if (!line.startsWith("#")) {
                String[] fields = line.split("\t", -1);
                assertEquals(fields[0], checksum(output.resolveSibling(fields[2])), line);
            }
        }
    }

    private Path prepare(WritingCommand command) throws IOException {
        command.prepare(directory);
        Path output = directory.resolve("out").resolve(command.output);
        Files.writeString(Files.createDirectories(output.resolveSibling("")).resolve("notes.txt"), "mine");
        return output;
    }

    /** Runs the command, makes its output file look outdated, and returns that file's size in bytes. */
    private long writeEarlierResult(WritingCommand command, Path output) throws Exception {
        if (Files.notExists(output) || command == WritingCommand.REPORT_RUN) {
            Outcome outcome = run(command, directory.resolve(command.input));
            assertTrue(outcome.exitCode() < 2, outcome::toString);
        }
        long size = Files.size(Files.setLastModifiedTime(output, FileTime.fromMillis(0)));
        if (command.neverReplaces()) {
            Files.delete(output);
        }
        return size;
    }

    private Outcome run(WritingCommand command, Path input) throws Exception {
        if (command.needsProcess()) {
            return OrreryProcess.inShell(directory, START, command.words(directory, input))
                    .run();
        }
        CommandLineRun.Outcome outcome = CommandLineRun.orrery(command.words(directory, input));
        return new Outcome(outcome.exitCode(), outcome.out(), outcome.err());
    }

    private Program.Started start(WritingCommand command, String script) throws IOException {
        assumeFalse(OS.WINDOWS.isCurrentOs(), "signals and file size limits need a POSIX system");
        return OrreryProcess.inShell(directory, script, command.words(directory, directory.resolve(command.input)))
                .start();
    }

    private Program.Started startAndAwaitDraft(WritingCommand command, Path output) throws Exception {
        try (WatchService watcher = directory.getFileSystem().newWatchService()) {
            output.resolveSibling("").register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
            Program.Started started = start(command, START);
            while (watcher.poll(1, TimeUnit.SECONDS) == null
                    && started.process().isAlive()) {
                Thread.onSpinWait();
            }
            return started;
        }
    }

    /** Returns the checksum and the time of each output file. The state for resuming, and its line in a manifest, may change at any time. */
    private Map<Path, String> files() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory.resolve("out"))) {
            for (Path file : all.toList()) {
                boolean isResult =
                        Files.isRegularFile(file) && !file.endsWith("part.json") && !file.endsWith(".orrery-files");
                files.put(file, isResult ? checksum(file) + " " + Files.getLastModifiedTime(file) : "");
            }
        }
        return files;
    }

    private static String checksum(Path file) throws IOException {
        CRC32 crc = new CRC32();
        crc.update(Files.readAllBytes(file));
        return Files.size(file) + ":" + Long.toHexString(crc.getValue());
    }
}
