package dev.orrery.reports.text;

import dev.orrery.reports.input.TextDecoder;
import dev.orrery.reports.input.TextStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** A text file that is read into memory. It may be gzipped, and have a byte-order mark. */
public final class TextFile {
    private TextFile() {}

    /** Reads and decodes a file. */
    public static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return TextDecoder.decode(bytes(in));
        }
    }

    /** Returns the content of a file in UTF-8. */
    public static byte[] bytes(InputStream file) throws IOException {
        return TextStream.open(file).content().readAllBytes();
    }

    /** Returns the content of a file in UTF-8. Stops one byte after a limit, so that you can detect a larger file. */
    public static byte[] bytes(InputStream file, int maxBytes) throws IOException {
        return TextStream.open(file).content().readNBytes(maxBytes + 1);
    }

    /** Returns the text of a resource beside a class. */
    public static String resource(Class<?> owner, String name) {
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
