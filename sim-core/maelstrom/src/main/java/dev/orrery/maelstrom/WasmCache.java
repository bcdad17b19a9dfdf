package dev.orrery.maelstrom;

import com.dylibso.chicory.compiler.Cache;
import com.dylibso.chicory.compiler.internal.Compiler;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The programs that Chicory has compiled, on the machine's disk. Each file ends with a checksum, so a corrupt or incomplete file is a cache miss.
 *
 * @param directory the directory, which need not exist or be writable; a relative path disables the cache
 */
record WasmCache(Path directory) implements Cache {
    /** The number of programs that are kept. Each build of a program is a new program. */
    static final int KEPT_PROGRAMS = 20;

    /** Returns the user's cache. It is disabled without a home directory, as in some containers. */
    static WasmCache ofUser() {
        Path given = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", ""));
        Path home = Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home", "")));
        return new WasmCache((given.isAbsolute() ? given : home.resolve(".cache")).resolve("orrery/wasm"));
    }

    @Override
    public byte @Nullable [] get(String key) {
        try {
            byte[] file = Files.readAllBytes(file(key));
            byte[] classes = Arrays.copyOf(file, Math.max(0, file.length - Integer.BYTES));
            return Arrays.equals(file, withChecksum(classes)) ? classes : null;
        } catch (IOException missing) {
            return null;
        }
    }

    @Override
    public void putIfAbsent(String key, byte[] classes) {
        try {
            Path file = file(key);
            try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
                files.map(Path::toFile)
                        .sorted(Comparator.comparingLong(File::lastModified).reversed())
                        .skip(KEPT_PROGRAMS - 1)
                        .forEach(File::delete);
            }
            Files.write(file, withChecksum(classes));
        } catch (IOException unwritable) {
            // The next run compiles the program again.
        }
    }

    /** Returns the file for a key. Chicory's key identifies only the program, so the name also identifies the compiler. */
    private Path file(String key) throws IOException {
        if (!directory.isAbsolute()) {
            throw new IOException("no cache directory");
        }
        try (InputStream compiler = Objects.requireNonNull(Compiler.class.getResourceAsStream("Compiler.class"))) {
            return directory.resolve(HexFormat.of().formatHex(key.getBytes(StandardCharsets.UTF_8))
                    + HexFormat.of().toHexDigits(checksum(compiler.readAllBytes())));
        }
    }

    private static byte[] withChecksum(byte[] content) {
        return ByteBuffer.allocate(content.length + Integer.BYTES)
                .put(content)
                .putInt(checksum(content))
                .array();
    }

    private static int checksum(byte[] content) {
        CRC32 checksum = new CRC32();
        checksum.update(content);
        return (int) checksum.getValue();
    }
}
