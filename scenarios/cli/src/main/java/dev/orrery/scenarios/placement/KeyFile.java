package dev.orrery.scenarios.placement;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.source.ScenarioSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A file of keys or requests, by the name that the user typed. Null and {@code -} mean standard input. */
public record KeyFile(@Nullable String file) {

    /** Returns the key file, or null for standard input. */
    public @Nullable Path path() {
        return file == null || file.equals(ScenarioSource.STANDARD_INPUT) ? null : Path.of(file);
    }

    /** Returns the name of the key file for messages. */
    public String name() {
        return path() == null ? "standard input" : String.valueOf(file);
    }

    /** Opens the file. */
    public InputStream open() throws IOException {
        Path path = path();
        return path == null ? System.in : Files.newInputStream(path);
    }

    /**
     * Returns the error for an invalid line, with the option that resolves an ambiguity.
     *
     * @throws FolderException if the file could not be read at all
     */
    public UnreadableFileException unreadable(IOException failed) throws FolderException {
        if (!(failed instanceof InvalidLineException cause)) {
            throw FolderException.of("read", Path.of(name()), failed);
        }
        String fix = cause.needsField()
                ? "\n  Choose the key with --field NAME or --field NUMBER, or use whole lines with --field line."
                : "";
        return new UnreadableFileException(
                name(), "", (int) Math.min(Integer.MAX_VALUE, cause.line()), 1, cause.getMessage() + fix);
    }
}
