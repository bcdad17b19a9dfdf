package dev.orrery.scenarios.output;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.scenarios.invocation.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class DraftTest {
    @TempDir
    private Path directory = Path.of("");

    private void result(OutputKind kind, String text, String... names) throws FolderException {
        try (Draft draft = Draft.begin(directory, kind)) {
            for (String name : names) {
                draft.write(name, text);
            }
            draft.replaceResult();
        }
    }

    private void create(String text, String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(directory.resolve(name).resolveSibling(""));
            Files.writeString(directory.resolve(name), text);
        }
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (String name : Staging.names(directory, 3)) {
            files.put(name, Files.readString(directory.resolve(name)));
        }
        return files;
    }

    @Test
    void mainFileOfAnotherToolDoesNotClaimItsNeighbours() throws Exception {
        create("{\"format\":\"other\"}", "balance.json");
        create("mine", "nodes.csv");
        assertThrows(FolderException.class, () -> result(OutputKind.BALANCE, "new", "nodes.csv"));
        assertEquals("mine", files().get("nodes.csv"));
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"EXPORT", "NEW", "FORCED"})
    void editedMainFileSurvivesDespiteItsHeader(OutputKind kind) throws Exception {
        String main = "report.html";
        String page = "Content-Security-Policy <title>a · Orrery</title>";
        result(kind, page, main);
        create(page + "mine", main);
        assertThrows(FolderException.class, () -> result(kind, "new", main));
        assertEquals(Map.of(main, page + "mine"), files());
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"EXPORT", "NEW", "FORCED"})
    void singleFileIsReplacedOnlyWhileItIsUnedited(OutputKind kind) throws Exception {
        String text = "{\"format\":\"orrery-result\"}";
        OutputFile.write(directory.resolve("a"), kind, text);
        OutputFile.write(directory.resolve("a"), kind, text + " ");
        create(text + "mine", "a");
        assertThrows(FolderException.class, () -> OutputFile.write(directory.resolve("a"), kind, "new"));
        assertEquals(Map.of("a", text + "mine"), files());
    }

    @Test
    void exportReplacesAnyFileAndLeavesNoManifest() throws Exception {
        create("mine", "a");
        OutputFile.write(directory.resolve("a"), OutputKind.EXPORT, "new");
        assertEquals(Map.of("a", "new"), files());
        assertArrayEquals(new String[] {"a"}, directory.toFile().list());
    }

    @Test
    void editedFileStaysProtectedAfterAResultWithTheSameContent() throws Exception {
        result(OutputKind.RUN, "old", "a");
        create("edited", "a");
        result(OutputKind.RUN, "edited", "a");
        assertThrows(FolderException.class, () -> result(OutputKind.RUN, "new", "a"));
        assertEquals(Map.of("a", "edited"), files());
    }

    @Test
    void editedCaseIsKeptDespiteItsHeader() throws Exception {
        String text = "# A failing run, as small as `orrery shrink` makes it.\n";
        OutputFile.write(directory.resolve("a"), OutputKind.CASE, text);
        create(text + "# mine", "a");
        assertThrows(FolderException.class, () -> OutputFile.write(directory.resolve("a"), OutputKind.CASE, text));
        assertEquals(Map.of("a", text + "# mine"), files());
    }

    @Test
    void onlyUnchangedFilesOfTheSameKindAreDeleted() throws Exception {
        result(OutputKind.RUN, "old", "a", "charts/b", "charts/edited");
        result(OutputKind.JUNIT, "junit", "c");
        create("mine", "charts/own", "charts/edited");
        result(OutputKind.RUN, "new", "a");
        assertEquals(Map.of("a", "new", "c", "junit", "charts/own", "mine", "charts/edited", "mine"), files());
    }

    @Test
    void editedFileRejectsTheWholeResult() throws Exception {
        result(OutputKind.RUN, "old", "a", "b");
        create("own", "b");
        assertEquals(
                "cannot replace " + directory.resolve("b")
                        + ": it has changed since Orrery wrote it; move or delete it, or choose another output path",
                assertThrows(FolderException.class, () -> result(OutputKind.RUN, "new", "a", "b"))
                        .getMessage());
        assertEquals(Map.of("a", "old", "b", "own"), files());
    }

    @Test
    void exportDoesNotReplaceAFileOfARun() throws Exception {
        result(OutputKind.RUN, "run", "history.edn");
        new Invocation(List.of(directory), /* isQuiet= */ false, message -> {}).run(() -> {
            assertThrows(
                    FolderException.class,
                    () -> OutputFile.write(directory.resolve("history.edn"), OutputKind.EXPORT, "export"));
            return 0;
        });
        assertEquals(Map.of("history.edn", "run"), files());
    }

    @Test
    void failedMoveRestoresTheEarlierResult() throws Exception {
        result(OutputKind.RUN, "old", "a", "b");
        create("mine", "charts");
        assertThrows(FolderException.class, () -> result(OutputKind.RUN, "new", "a", "charts/c"));
        assertEquals(Map.of("a", "old", "b", "old", "charts", "mine"), files());
    }

    @ParameterizedTest
    @CsvSource({"outgoing, old", "replaced, new"})
    void replacementOfAKilledProcessIsUndoneOrCompleted(String stage, String survivor) throws Exception {
        create(survivor, "a");
        create("old", ".orrery-draft-1-0/" + stage + "/b");
        create("new", ".orrery-draft-1-0/new/b", ".orrery-draft-1-0/lock");
        Draft.check(directory, OutputKind.RUN);
        assertEquals(Map.of("a", survivor, "b", survivor), files());
        assertFalse(Files.exists(directory.resolve(".orrery-draft-1-0")));
    }

    @Test
    void concurrentResultsAreNotMixed() throws Exception {
        IntStream.range(0, 20)
                .parallel()
                .forEach(i -> assertDoesNotThrow(() -> result(OutputKind.RUN, "v" + i, "a", "charts/v" + i)));
        String last = Files.readString(directory.resolve("a"));
        assertEquals(Map.of("a", last, "charts/" + last, last), files());
    }

    @ParameterizedTest
    @CsvSource({"RUN, result.json, history.edn", "RUN, study.json, shares.csv", "BALANCE, balance.json, nodes.csv"})
    void copyWithoutItsManifestIsKept(OutputKind kind, String main, String other) throws Exception {
        result(kind, "{\"format\":\"orrery-result\"}", main, other);
        Files.delete(directory.resolve(Manifest.NAME));
        create("edited", other);
        Map<String, String> before = files();
        assertThrows(FolderException.class, () -> result(kind, "new", main, other));
        assertEquals(before, files());
    }

    @ParameterizedTest
    @CsvSource({"JUNIT, ''", "JUNIT, new", "EXPORT, new", "EXPORT, '#[Logged with orrery, a seed 0x1]'"})
    void fileThatIsEmptyOrEqualOrAnExportIsReplaced(OutputKind kind, String existing) throws Exception {
        create(existing, "a");
        OutputFile.write(directory.resolve("a"), kind, "new");
        assertEquals(Map.of("a", "new"), files());
    }

    @Test
    void earlierResultIsNotReplacedWhileItIsReadThroughALink() throws Exception {
        result(OutputKind.BALANCE, "old", "a");
        Path link = RunFolderTest.linkOrSkip(directory.resolve("link"), directory.resolve("a"));
        new Invocation(List.of(link), /* isQuiet= */ false, message -> {}).run(() -> {
            assertThrows(FolderException.class, () -> result(OutputKind.BALANCE, "new", "a"));
            return 0;
        });
        assertEquals("old", Files.readString(link));
    }

    @Test
    void checkCreatesNothing() throws Exception {
        Draft.check(directory.resolve("a/b/c"), OutputKind.RUN, "d");
        assertArrayEquals(new String[0], directory.toFile().list());
    }
}
