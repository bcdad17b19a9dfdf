package dev.orrery.maelstrom;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WasmCacheTest {
    private static final String KEY = "sha-256:a/b+c=";
    private static final byte[] CLASSES = {1, 2, 3};

    @TempDir
    private Path directory = Path.of("");

    @Test
    void corruptFileIsAMissAndIsReplaced() throws IOException {
        WasmCache cache = new WasmCache(directory);
        cache.putIfAbsent(KEY, CLASSES);
        Files.write(files().get(0), new byte[] {1, 2, 3, 4, 5});
        assertNull(cache.get(KEY));

        cache.putIfAbsent(KEY, CLASSES);

        assertArrayEquals(CLASSES, cache.get(KEY));
    }

    @Test
    void unwritableDirectoryCachesNothing() throws IOException {
        WasmCache cache =
                new WasmCache(Files.createFile(directory.resolve("file")).resolve("wasm"));
        cache.putIfAbsent(KEY, CLASSES);
        assertNull(cache.get(KEY));
    }

    @Test
    void numberOfProgramsIsLimited() throws IOException {
        for (int i = 0; i < 2 * WasmCache.KEPT_PROGRAMS; i++) {
            new WasmCache(directory).putIfAbsent(KEY + i, CLASSES);
        }
        assertEquals(WasmCache.KEPT_PROGRAMS, files().size());
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
