package dev.orrery.algorithms.file.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.orrery.algorithms.file.tree.FileTree.Result;
import org.junit.jupiter.api.Test;

final class FileTreeTest {
    /** A file with one piece, an empty directory, and one that contains a file and a directory. */
    private static final FileTree TREE = after(
            "create /file",
            "append /file 1",
            "mkdir /empty",
            "mkdir /full",
            "create /full/file",
            "mkdir /full/below",
            "create /other",
            "append /other 2");

    private static FileTree after(String... operations) {
        FileTree tree = FileTree.EMPTY;
        for (String operation : operations) {
            Result result = apply(tree, operation);
            assertNull(result.answer(), operation);
            tree = result.tree();
        }
        return tree;
    }

    private static Result apply(FileTree tree, String operation) {
        String[] words = operation.split(" ", -1);
        return switch (words[0]) {
            case "create" -> tree.create(words[1]);
            case "mkdir" -> tree.mkdir(words[1]);
            case "rmdir" -> tree.rmdir(words[1]);
            case "unlink" -> tree.unlink(words[1]);
            case "rename" -> tree.rename(words[1], words[2]);
            case "append" -> tree.append(words[1], words[2]);
            case "read" -> tree.read(words[1]);
            default -> tree.list(words[1]);
        };
    }

    /** Returns the answers to operations that each begin with the same tree, such as {@code ok enoent}. */
    private static String answers(String... operations) {
        StringBuilder answers = new StringBuilder();
        for (String operation : operations) {
            Object answer = apply(TREE, operation).answer();
            answers.append(answers.isEmpty() ? "" : " ")
                    .append(answer == null ? "ok" : answer instanceof FileError error ? error.text() : answer);
        }
        return answers.toString();
    }

    private static String renames(String from) {
        return answers(
                "rename " + from + " /new",
                "rename " + from + " /other",
                "rename " + from + " /empty",
                "rename " + from + " /full",
                "rename " + from + " " + from,
                "rename " + from + " " + from + "/new",
                "rename " + from + " /no/new",
                "rename " + from + " /other/new");
    }

    @Test
    void nothingCannotBeRenamed() {
        assertEquals("enoent enoent enoent enoent enoent enoent enoent enotdir", renames("/no"));
    }

    @Test
    void renamedFileReplacesOnlyFiles() {
        assertEquals("ok ok eisdir eisdir ok enotdir enoent enotdir", renames("/file"));
        assertEquals(
                "[1]",
                apply(TREE.rename("/file", "/other").tree(), "read /other").answer() + "");
    }

    @Test
    void renamedDirectoryReplacesOnlyEmptyDirectories() {
        assertEquals("ok enotdir ok enotempty ok einval enoent enotdir", renames("/full/below"));
        assertEquals(
                "[below, file]",
                apply(TREE.rename("/full", "/empty").tree(), "list /empty").answer() + "");
    }

    @Test
    void directoryCannotReplaceItsAncestor() {
        assertEquals("enotempty enotempty", answers("rename /full/below /full", "rename /full/file /full"));
    }

    @Test
    void newEntryNeedsAParentAndAFreeName() {
        for (String f : new String[] {"create", "mkdir"}) {
            assertEquals(
                    "ok eexist eexist enoent enotdir",
                    answers(f + " /new", f + " /file", f + " /full", f + " /no/new", f + " /file/new"));
        }
    }

    @Test
    void onlyEmptyDirectoriesAreRemoved() {
        assertEquals("ok enotempty enotdir enoent", answers("rmdir /empty", "rmdir /full", "rmdir /file", "rmdir /no"));
    }

    @Test
    void directoriesAreNotUsedAsFiles() {
        assertEquals("eisdir eisdir eisdir", answers("unlink /empty", "append /empty 1", "read /empty"));
        assertEquals("enotdir", answers("list /file"));
    }

    @Test
    void readReturnsAllPiecesAndListAllNames() {
        assertEquals("[1] [below, file] []", answers("read /file", "list /full", "list /empty"));
    }
}
