package dev.orrery.scenarios.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class RunFolderTest {
    private static final Seed SEED = new Seed(0x2A);

    @TempDir
    private Path base = Path.of("");

    /** Windows cannot delete the directory of an unfinished run while its lock file is open. */
    @AfterEach
    void closeUnfinishedRuns() throws IOException {
        Staging.closeAll();
    }

    @Test
    void folderIsNamedAfterScenarioAndSeed() throws Exception {
        assertEquals(
                base.resolve("notebook/0x2A"),
                RunFolder.begin(base, "notebook", SEED).path());
        assertEquals(
                base.resolve("bugs/notebook/0x2A"),
                RunFolder.begin(base, "bugs/notebook", SEED).path());
    }

    @Test
    void writtenFilesCanBeRead() throws Exception {
        RunFolder folder = RunFolder.begin(base, "notebook", SEED);
        folder.write(RunFolder.SCENARIO, out -> out.write("name: ✓\n"));
        folder.finish();
        assertEquals("name: ✓\n", Files.readString(folder.path().resolve(RunFolder.SCENARIO)));
        assertEquals(List.of(RunFolder.SCENARIO), names(folder.path()));
    }

    @Test
    void twoWritersOfOneFileDoNotShareATemporaryFile() throws Exception {
        Path file = base.resolve("scenario.yaml");
        try (RunFolder.NewFile slow = RunFolder.NewFile.begin(file)) {
            slow.out().write('a');
            OutputFile.write(file, OutputKind.FORCED, "bb");
            slow.keep();
        }
        assertEquals("a", Files.readString(file));
    }

    @Test
    void closingAFinishedFileDoesNotDisturbTheNextWriter() throws Exception {
        Path file = base.resolve("scenario.yaml");
        RunFolder.NewFile first = RunFolder.NewFile.begin(file);
        first.keep();
        try (RunFolder.NewFile second = RunFolder.NewFile.begin(file)) {
            first.close();
            second.out().write('b');
            second.keep();
        }
        assertEquals("b", Files.readString(file));
    }

    @Test
    void partlyWrittenFileIsRemovedAfterAnError() throws Exception {
        RunFolder folder = RunFolder.begin(base, "notebook", SEED);
        FolderException refused = assertThrows(
                FolderException.class,
                () -> folder.write(RunFolder.RESULT, out -> {
                    out.write("{");
                    throw new IOException("No space left on device");
                }));
        assertEquals(
                "cannot write " + folder.path().resolve(RunFolder.RESULT) + ": No space left on device",
                refused.getMessage());
        assertEquals(List.of(), names(folder.unfinished()));
    }

    @Test
    void missingParentFoldersAreCreated() throws Exception {
        Path file = base.resolve("build/reports/junit.xml");
        OutputFile.write(file, OutputKind.FORCED, "<testsuite/>");
        assertEquals("<testsuite/>", Files.readString(file));
        assertEquals(List.of("junit.xml"), names(file.resolveSibling(".")));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege there")
    void fileIsWrittenToALinkedFolder() throws Exception {
        Path link = linkOrSkip(base.resolve("link"), Files.createDirectory(base.resolve("folder")));
        OutputFile.write(link.resolve("text"), OutputKind.FORCED, "here");
        assertEquals("here", Files.readString(base.resolve("folder/text")));
    }

    @Test
    void fileAppearsOnlyWhenItIsComplete() throws Exception {
        RunFolder folder = RunFolder.begin(base, "notebook", SEED);
        Path trace = folder.unfinished().resolve(RunFolder.TRACE);
        try (RunFolder.NewFile file = folder.open(RunFolder.TRACE)) {
            file.out().write('{');
            assertFalse(Files.exists(trace));
            file.keep();
        }
        assertTrue(Files.exists(trace));
    }

    @Test
    void finishedRunReplacesTheEarlierOneAndKeepsFilesOfTheUser() throws Exception {
        Path place = createEarlierRun();
        Files.writeString(place.resolve("notes.txt"), "mine");
        try (RunFolder folder = RunFolder.begin(base, "notebook", SEED)) {
            folder.write(RunFolder.SCENARIO, out -> out.write("new"));
            assertEquals(
                    List.of("charts", "notes.txt", "result.json", "study.json"),
                    names(place).stream()
                            .filter(name -> !name.startsWith(".orrery-draft-"))
                            .toList(),
                    "the earlier one");
            folder.finish();
        }
        assertEquals(List.of("notes.txt", "scenario.yaml"), names(place));
        assertEquals(List.of("0x2A"), names(base.resolve("notebook")), "nothing else is left");
    }

    @Test
    void unfinishedRunDoesNotReplaceTheEarlierOne() throws Exception {
        Path place = createEarlierRun();
        try (RunFolder folder = RunFolder.begin(base, "notebook", SEED)) {
            folder.write(RunFolder.SCENARIO, out -> out.write("new"));
        }
        assertEquals(List.of("charts", "result.json", "study.json"), names(place));
        assertEquals(List.of("0x2A"), names(base.resolve("notebook")), "nothing else is left");
    }

    @Test
    void nextRunDeletesDraftsOfKilledProcesses() throws Exception {
        Path draft = Files.createDirectories(base.resolve("notebook/.0x7.draft-1-0/new"));
        Files.writeString(draft.resolve("trace.jsonl"), "{");
        Files.createFile(draft.resolveSibling("lock"));
        RunFolder.begin(base, "notebook", SEED).close();
        assertEquals(List.of(), names(base.resolve("notebook")));
    }

    @Test
    void nextRunCompletesAnInterruptedReplacement() throws Exception {
        Path draft = base.resolve("notebook/.0x7.draft-1-0");
        Files.writeString(Files.createDirectories(draft.resolve("new")).resolve("result.json"), "new");
        Files.writeString(Files.createDirectories(draft.resolve("old")).resolve("result.json"), "old");
        Files.writeString(draft.resolve("old/notes.txt"), "mine");
        Files.writeString(draft.resolve("old/trace.jsonl"), "old");
        Files.createFile(draft.resolve("lock"));
        RunFolder.begin(base, "notebook", SEED).close();
        assertEquals(List.of("notes.txt", "result.json"), names(base.resolve("notebook/0x7")));
        assertEquals("new", Files.readString(base.resolve("notebook/0x7/result.json")));
    }

    @Test
    void lastOfTwoConcurrentRunsToFinishRemains() throws Exception {
        createEarlierRun();
        try (RunFolder one = RunFolder.begin(base, "notebook", SEED);
                RunFolder two = RunFolder.begin(base, "notebook", SEED)) {
            one.write(RunFolder.RESULT, out -> out.write("one"));
            two.write(RunFolder.RESULT, out -> out.write("two"));
            two.finish();
            one.finish();
        }
        assertEquals("one", Files.readString(base.resolve("notebook/0x2A/result.json")));
        assertEquals(List.of("result.json"), names(base.resolve("notebook/0x2A")));
    }

    private Path createEarlierRun() throws Exception {
        RunFolder earlier = RunFolder.begin(base, "notebook", SEED);
        earlier.write(RunFolder.RESULT, out -> out.write("{}"));
        earlier.write(RunFolder.STUDY, out -> out.write("{}"));
        earlier.write("charts/old.csv", out -> out.write("old"));
        earlier.finish();
        earlier.close();
        return earlier.path();
    }

    @Test
    void minimalCaseIsKeptWhenItsRunIsReplaced() throws Exception {
        Path run = createShrunkRun("name: notebook\n");
        RunFolder again = RunFolder.begin(base, "notebook", SEED, "name: notebook\n");
        again.finish();
        assertEquals(List.of("shrunk.json", "shrunk.yaml"), names(run));
        assertEquals(List.of(), again.notices());
    }

    @Test
    void minimalCasesOfDifferentScenariosWithOneNameAreSavedSeparately() throws Exception {
        Path run = createShrunkRun("name: notebook\nduration: 1s\n");
        RunFolder.begin(base, "notebook", SEED, "name: notebook\n").finish();
        createShrunkRun("name: notebook\nduration: 2s\n");
        RunFolder another = RunFolder.begin(base, "notebook", SEED, "name: notebook\n");
        another.finish();
        assertEquals(List.of("shrunk-1.yaml", "shrunk-2.yaml"), names(run));
        assertEquals(
                List.of(
                        "the shrunk case of a different scenario with the same name was renamed to "
                                + run.resolve("shrunk-2.yaml"),
                        "replaced a run of a different scenario with the same name; use --set to keep both"),
                another.notices());
    }

    private Path createShrunkRun(String text) throws Exception {
        RunFolder run = RunFolder.begin(base, "notebook", SEED, text);
        run.write(RunFolder.SCENARIO, out -> out.write(text));
        run.write(RunFolder.SHRUNK, out -> out.write("name: notebook-shrunk\n"));
        run.write(RunFolder.SHRINKING, out -> out.write("{}"));
        run.finish();
        return run.path();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege there")
    void linksPointToTheLatestRun() throws Exception {
        linkOrSkip(base.resolve("probe"), base);
        RunFolder.begin(base, "notebook", new Seed(1)).link();
        RunFolder folder = RunFolder.begin(base, "bugs/notebook", SEED);
        folder.link();
        RunFolder.begin(base, "notebook", new Seed(3)).link();
        folder.link();
        assertEquals(Path.of("bugs/notebook/0x2A"), Files.readSymbolicLink(base.resolve("latest")));
        assertEquals(Path.of("0x2A"), Files.readSymbolicLink(base.resolve("bugs/notebook/latest")));
        assertEquals(Path.of("0x3"), Files.readSymbolicLink(base.resolve("notebook/latest")));
        assertEquals(List.of(), folder.notices());
    }

    @Test
    void fileWithTheNameOfALinkIsNotReplaced() throws Exception {
        Files.writeString(base.resolve("latest"), "mine");
        RunFolder folder = RunFolder.begin(base, "notebook", SEED);
        folder.link();
        assertEquals("mine", Files.readString(base.resolve("latest")));
        assertEquals(List.of(base.resolve("latest") + " is not a link, and was not changed"), folder.notices());
    }

    @Test
    void errorNamesTheFileThatBlocksTheFolder() throws IOException {
        Files.writeString(base.resolve("notebook"), "mine");
        FolderException refused = assertThrows(FolderException.class, () -> RunFolder.begin(base, "notebook", SEED));
        assertEquals(
                "cannot create the directory " + base.resolve("notebook/0x2A") + ": a file with that name exists",
                refused.getMessage());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "folders have no POSIX permissions there")
    void errorNamesTheReadOnlyFolder() throws IOException {
        Path locked = Files.createDirectory(base.resolve("locked"));
        assertTrue(locked.toFile().setWritable(false));
        Assumptions.assumeFalse(Files.isWritable(locked), "this user may write anywhere");
        FolderException refused = assertThrows(FolderException.class, () -> RunFolder.begin(locked, "notebook", SEED));
        assertTrue(String.valueOf(refused.getMessage()).endsWith(": permission denied"), refused::getMessage);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "/dev/full is of POSIX systems")
    void errorReportsAFullDisk() throws Exception {
        Path full = Path.of("/dev/full");
        Assumptions.assumeTrue(Files.exists(full), "this system has no /dev/full");
        RunFolder folder = RunFolder.begin(base, "notebook", SEED);
        FolderException refused = assertThrows(
                FolderException.class,
                () -> folder.writeBytes(RunFolder.TRACE, out -> {
                    try (var device = Files.newOutputStream(full)) {
                        device.write(new byte[1 << 16]);
                    }
                }));
        assertTrue(String.valueOf(refused.getMessage()).endsWith(": No space left on device"), refused::getMessage);
    }

    @Test
    void textFileInPlaceOfALinkIsUpdated() throws Exception {
        Files.writeString(base.resolve("latest"), "orrery-latest: other/0x1\n");
        try (RunFolder folder = RunFolder.begin(base, "notebook", SEED)) {
            folder.write(RunFolder.SCENARIO, out -> out.write("new"));
            folder.finish(false);
        }
        assertEquals("new", Files.readString(LatestRun.resolve(base.resolve("latest/scenario.yaml"))));
    }

    static Path linkOrSkip(Path link, Path target) {
        try {
            Files.createSymbolicLink(link, target);
            Assumptions.assumeTrue(Files.isSymbolicLink(link), "this file system ignores symbolic links");
            return link;
        } catch (IOException | UnsupportedOperationException noLinks) {
            return Assumptions.abort("symbolic links cannot be created here: " + noLinks);
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.equals(Manifest.NAME))
                    .sorted()
                    .toList();
        }
    }
}
