package dev.orrery.programs.rewrite;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClassStoreTest {
    @TempDir
    Path folder;

    @Test
    void nextProcessFindsTheRewrittenClassUnlessItHasChanged() {
        ClassStore store = new ClassStore(folder.resolve("classes"));
        long key = store.key(new byte[] {1}, 0);
        store.add(key, new byte[] {2, 3});
        store.save();
        ClassStore next = new ClassStore(folder.resolve("classes"));
        assertArrayEquals(new byte[] {2, 3}, next.find(key));
        assertNull(next.find(next.key(new byte[] {2}, 0)));
        assertNotEquals(key, next.key(new byte[] {1}, 1));
    }
}
