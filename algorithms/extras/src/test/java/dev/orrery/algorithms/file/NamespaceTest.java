package dev.orrery.algorithms.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.file.tree.FileError;
import dev.orrery.algorithms.file.tree.FileTree;
import dev.orrery.algorithms.file.tree.FileTree.Result;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class NamespaceTest {
    private static final List<String> OPERATIONS = List.of(
            "create", "create", "mkdir", "mkdir", "rmdir", "unlink", "rename", "rename", "append", "read", "list");
    private static final List<String> NAMES = List.of("a", "b", "a", "b", "a", "b", ".", "..", "", "n".repeat(256));

    private final Namespace names =
            new Namespace(List.of(new NodeId(3, "n4"), new NodeId(4, "n5")), 1, new FileRules());
    private final RandomStream random = new RandomStream(1);

    private String path() {
        StringBuilder path = new StringBuilder();
        for (int left = random.below(4); left >= 0; left--) {
            path.append(random.pick(NAMES)).append(left > 0 || random.below(8) == 0 ? "/" : "");
        }
        return path.toString();
    }

    private static Result apply(FileTree tree, String f, List<String> paths, long piece) {
        return switch (f) {
            case "create" -> tree.create(paths.get(0));
            case "mkdir" -> tree.mkdir(paths.get(0));
            case "rmdir" -> tree.rmdir(paths.get(0));
            case "unlink" -> tree.unlink(paths.get(0));
            case "rename" -> tree.rename(paths.get(0), paths.get(1));
            case "append" -> tree.append(paths.get(0), piece);
            case "read" -> tree.read(paths.get(0));
            default -> tree.list(paths.get(0));
        };
    }

    private @Nullable Object apply(String f, List<String> paths, long piece) {
        Object value = switch (f) {
            case "rename" -> paths;
            case "append" -> List.of(paths.get(0), 7L, piece, 1L, 100L, 1L);
            default -> paths.get(0);
        };
        Object answer = names.apply(f, "tree", value);
        if (f.equals("read") && answer instanceof List<?> list) {
            List<Object> pieces = new ArrayList<>();
            Extent.listOf(list, 1).forEach(extent -> pieces.add(extent.first()));
            return pieces;
        }
        return f.equals("append") && answer instanceof Long ? null : answer;
    }

    @Test
    void answersAreThoseOfTheModel() {
        FileTree tree = FileTree.EMPTY;
        for (long piece = 1; piece <= 5_000; piece++) {
            String f = random.pick(OPERATIONS);
            List<String> paths = List.of(path(), path());
            Result expected = apply(tree, f, paths, piece);
            Object answer = expected.answer() instanceof FileError error ? error.text() : expected.answer();
            assertEquals(
                    String.valueOf(answer), String.valueOf(apply(f, paths, piece)), f + " " + paths + " in " + tree);
            tree = expected.tree();
        }
        assertNull(names.flaw());
    }

    @Test
    void snapshotRestoresTheWholeState() {
        for (long piece = 1; piece <= 2_000; piece++) {
            apply(random.pick(OPERATIONS), List.of(path(), path()), piece);
        }
        Namespace other = new Namespace(List.of(), 1, new FileRules());
        other.restore(names.snapshot());
        assertArrayEquals(names.snapshot(), other.snapshot());
        assertEquals(names.view(), other.view());
    }

    @Test
    void appendOfReleasedBlocksIsRefused() {
        names.apply("create", null, "/log");
        assertEquals(1L, names.apply("append", null, List.of("/log", 7L, 1L, 2L, 100L, 1L)));
        List<BlockId> blocks = List.of(new BlockId(7, 1), new BlockId(7, 2), new BlockId(7, 3));
        assertEquals(
                List.of(new BlockId(7, 3)),
                BlockId.of(names.apply("release", null, BlockId.toValue(blocks))),
                "unused");
        assertEquals(Namespace.RETRY, names.apply("append", null, List.of("/log", 7L, 3L, 1L, 100L, 1L)));
        assertEquals(List.of(1L, 7L, 1L, 2L, 100L), names.apply("read", null, "/log"));
    }

    /** Returns the command with which a writer replaces the contents of the first file by one extent. */
    private static List<Object> sync(@Nullable Object opened, long firstBlock, boolean closes) {
        List<?> answer = Objects.requireNonNull((List<?>) opened);
        return List.of(answer.get(1), answer.get(2), 1L, closes, 7L, firstBlock, 2L, 100L);
    }

    @Test
    void overwrittenBlocksAreUnusedAfterTheSync() {
        names.apply("create", null, "/log");
        names.apply("append", null, List.of("/log", 7L, 1L, 2L, 100L, 1L));
        Object opened = names.apply("open", null, "/log");
        assertEquals(1L, names.apply("sync", null, sync(opened, 3, false)));
        assertFalse(names.uses(new BlockId(7, 1)));
        assertTrue(names.uses(new BlockId(7, 4)));
    }

    @Test
    void writerWhoseLeaseWasRevokedIsRefusedAfterARestartOfTheServer() {
        names.apply("create", null, "/log");
        List<?> opened = Objects.requireNonNull((List<?>) names.apply("open", null, "/log"));
        assertEquals("ebusy", names.apply("open", null, "/log"));
        assertEquals("ebusy", names.apply("append", null, List.of("/log", 7L, 1L, 2L, 100L, 1L)));
        names.apply("revoke", null, List.of(opened.get(1), opened.get(2)));
        Object next = names.apply("open", null, "/log");
        Namespace restored = new Namespace(List.of(), 1, new FileRules());
        restored.restore(names.snapshot());
        assertEquals("estale", restored.apply("sync", null, sync(opened, 1, true)));
        assertEquals(1L, restored.apply("sync", null, sync(next, 3, true)));
    }

    @Test
    void appendIsRefusedIfAServerHasLeftSinceItsBlocksWereStored() {
        names.apply("create", null, "/log");
        names.apply("expel", null, View.toValue(new NodeId(4, "n5")));
        assertEquals(Namespace.RETRY, names.apply("append", null, List.of("/log", 7L, 1L, 1L, 100L, 1L)));
        assertEquals(2L, names.apply("append", null, List.of("/log", 7L, 2L, 1L, 100L, 2L)));
    }
}
