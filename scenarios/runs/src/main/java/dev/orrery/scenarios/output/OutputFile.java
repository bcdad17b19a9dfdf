package dev.orrery.scenarios.output;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A {@link Draft} with a single file. A link is followed, and a device or a pipe, such as {@code /dev/stdout}, is written directly. */
public final class OutputFile implements AutoCloseable {
    private final OutputStream out;
    private final @Nullable Draft draft;

    private OutputFile(OutputStream out, @Nullable Draft draft) {
        this.out = out;
        this.draft = draft;
    }

    /** Checks, before long work, that a file can be written. */
    public static void check(Path target, OutputKind kind) throws FolderException {
        if (!isStream(target)) {
            Path file = followed(target);
            Draft.check(file.resolveSibling(""), kind, String.valueOf(file.getFileName()));
        }
    }

    /** Writes a text file in UTF-8, and creates its parent directories. */
    public static void write(Path target, OutputKind kind, String text) throws FolderException {
        try (OutputFile file = begin(target, kind)) {
            file.out.write(text.getBytes(StandardCharsets.UTF_8));
            file.commit();
        } catch (IOException failed) {
            throw FolderException.of("write", target, failed);
        }
    }

    /** Starts a file that is written incrementally. */
    public static OutputFile begin(Path target, OutputKind kind) throws FolderException, IOException {
        if (isStream(target)) {
            return new OutputFile(openStream(target), null);
        }
        Path file = followed(target);
        String name = String.valueOf(file.getFileName());
        Draft draft = Draft.begin(file.resolveSibling(""), kind);
        try {
            if (kind == OutputKind.EXPORT) {
                draft.check(List.of(name));
            }
            return new OutputFile(draft.open(name), draft);
        } catch (IOException | FolderException failed) {
            draft.close();
            throw failed;
        }
    }

    /** Returns whether a path is a device, a pipe or a file descriptor. A descriptor can lead to a regular file that the shell has opened. */
    private static boolean isStream(Path target) {
        return target.toAbsolutePath().normalize().toString().matches("/dev/std(out|err)|/(dev|proc/\\w+)/fd/\\d+")
                || (Files.exists(target) && !Files.isRegularFile(target) && !Files.isDirectory(target));
    }

    private static OutputStream openStream(Path target) throws IOException {
        if (!target.toString().matches("/dev/(stdout|fd/1)")) {
            return Files.newOutputStream(target, StandardOpenOption.APPEND);
        }
        // If it were opened again, a redirected standard output would have two positions, and later lines would
        // overwrite the file.
        return new FileOutputStream(FileDescriptor.out) {
            @Override
            public void close() {}
        };
    }

    private static Path followed(Path target) throws FolderException {
        if (Files.isDirectory(target)) {
            throw new FolderException("cannot write " + target + ": it is a directory; specify a file");
        }
        try {
            return Files.isSymbolicLink(target) && Files.exists(target) ? target.toRealPath() : target;
        } catch (IOException failed) {
            throw FolderException.of("write", target, failed);
        }
    }

    /** Returns the stream to write to. */
    public OutputStream out() {
        return out;
    }

    /** Closes the file and moves it to its final name. */
    public void commit() throws FolderException, IOException {
        try (draft) {
            out.close();
            if (draft != null) {
                draft.commit();
            }
        }
    }

    /** Deletes the file, unless it was committed. */
    @Override
    public void close() throws IOException {
        try (draft) {
            out.close();
        }
    }
}
