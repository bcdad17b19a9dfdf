package dev.orrery.scenarios.output;

import dev.orrery.scenarios.invocation.Invocation;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.core.JacksonException;

/**
 * The writer of all output: a set of files that appear in their directory together, when all of them are complete.
 *
 * <pre>{@code
 * try (Draft draft = Draft.begin(directory, OutputKind.BALANCE)) {
 *     draft.write("nodes.csv", csv);
 *     draft.write("report.html", html);
 *     draft.replaceResult();
 * }
 * }</pre>
 *
 * <p>{@link Ownership} decides which files a draft may replace. The directory itself and
 * all other files stay where they are. After an error, the earlier result is unchanged.
 */
public final class Draft implements AutoCloseable {
    /** File locks belong to a process, so its threads take turns with this lock. */
    private static final ReentrantLock TURN = new ReentrantLock();

    private static final int EXIT_TIMEOUT_SECONDS = 10;

    private final Path directory;
    private final OutputKind kind;
    private final Staging staging;
    private final Set<String> removed = new TreeSet<>();

    private Draft(Path directory, OutputKind kind, Staging staging) {
        this.directory = directory;
        this.kind = kind;
        this.staging = staging;
    }

    /** Starts a draft for a directory, which need not exist. */
    public static Draft begin(Path directory, OutputKind kind) throws FolderException {
        TURN.lock();
        try {
            return new Draft(directory, kind, Staging.create(directory));
        } catch (IOException failed) {
            throw FolderException.of(
                    Files.isDirectory(directory) ? "write to the directory" : "create the directory",
                    shown(directory),
                    failed);
        } finally {
            TURN.unlock();
        }
    }

    /** Checks, before long work, that a directory is writable and that files with these names can be written to it. */
    public static void check(Path directory, OutputKind kind, String... names) throws FolderException {
        Path parent = directory.getParent();
        if (parent != null && Files.notExists(parent)) {
            // A draft would create the parent directories, although the command may never write anything.
            check(parent, kind);
            return;
        }
        try (Draft draft = begin(directory, kind)) {
            draft.check(List.of(names));
        }
    }

    /** Checks that files with these names, and the files written so far, may replace the existing files. */
    public void check(List<String> names) throws FolderException {
        Path manifest = staging.target().resolve(Manifest.NAME);
        boolean hadManifest = Files.exists(manifest);
        try {
            checkOnce(names);
        } catch (FolderException rejected) {
            if (hadManifest || !Files.exists(manifest)) {
                throw rejected;
            }
            // There was nothing to lock yet, and another process has just written the directory's first result.
            checkOnce(names);
        }
    }

    private void checkOnce(List<String> names) throws FolderException {
        TURN.lock();
        try (Manifest manifest = Manifest.open(staging.target(), false)) {
            staging.recoverOthers();
            Ownership ownership = new Ownership(staging.target(), kind, manifest);
            requireReplaceable(ownership, names);
            requireReplaceable(ownership, written());
        } catch (IOException failed) {
            throw FolderException.of("write to the directory", shown(directory), failed);
        } finally {
            TURN.unlock();
        }
    }

    private void requireReplaceable(Ownership ownership, List<String> names) throws IOException, FolderException {
        for (String name : names) {
            String conflict = ownership.conflict(name);
            if (conflict != null && !isUnchanged(name)) {
                throw new FolderException("cannot replace " + directory.resolve(name) + ": " + conflict);
            }
        }
    }

    /** Returns whether a file already has its new content, as the scenario has when you run it from its run directory. */
    private boolean isUnchanged(String name) throws IOException {
        Path existing = staging.target().resolve(name);
        Path fresh = path().resolve(name);
        return Files.exists(fresh) && Files.isRegularFile(existing) && Files.mismatch(existing, fresh) < 0;
    }

    /** Returns the temporary directory with the files written so far. */
    public Path path() {
        return staging.path();
    }

    /** Writes a text file in UTF-8. */
    public void write(String name, String text) throws FolderException {
        writeText(name, out -> out.write(text));
    }

    /** Writes a text file in UTF-8 incrementally. */
    public void writeText(String name, RunFolder.Text text) throws FolderException {
        writeBytes(name, out -> {
            Writer writer = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
            text.writeTo(writer);
            writer.flush();
        });
    }

    /** Writes a file. After an error, the draft does not contain it. */
    public void writeBytes(String name, RunFolder.Bytes bytes) throws FolderException {
        try {
            try (OutputStream out = open(name)) {
                bytes.writeTo(out);
            } catch (IOException | RuntimeException failed) {
                Files.deleteIfExists(path().resolve(name));
                throw failed;
            }
        } catch (UncheckedIOException | JacksonException failed) {
            throw FolderException.of("write", directory.resolve(name), failed);
        } catch (IOException failed) {
            throw FolderException.of("write", directory.resolve(name), failed);
        }
    }

    OutputStream open(String name) throws IOException {
        TURN.lock();
        try {
            Path file = path().resolve(name);
            if (name.contains("/")) {
                Files.createDirectories(file.resolveSibling(""));
            }
            return Files.newOutputStream(file);
        } finally {
            TURN.unlock();
        }
    }

    /** Deletes a file when the draft is committed, unless it is an input. The caller has saved what is worth keeping. */
    void remove(String name) {
        removed.add(name);
    }

    /** Moves the files into the directory, and keeps all files with other names. */
    public void commit() throws FolderException {
        publish(false, true);
    }

    /** Commits files that extend their earlier versions, so that no note has to report a loss. */
    public void extend() throws FolderException {
        publish(false, false);
    }

    /** Moves the files into the directory, and deletes the rest of an earlier result of the same kind. */
    public void replaceResult() throws FolderException {
        publish(true, true);
    }

    private void publish(boolean wholeResult, boolean mayLose) throws FolderException {
        Path subject = shown(directory);
        TURN.lock();
        try {
            List<String> names = written();
            subject = names.size() == 1 ? directory.resolve(names.get(0)) : subject;
            Files.createDirectories(staging.target());
            if (kind == OutputKind.NEW || kind == OutputKind.FORCED) {
                staging.recoverOthers();
                staging.exchange(kind == OutputKind.NEW ? List.of() : names, names);
            } else {
                List<String> lost = replace(names, wholeResult);
                if (mayLose && !lost.isEmpty()) {
                    Path replaced = lost.size() == 1 && !wholeResult ? directory.resolve(lost.get(0)) : subject;
                    Invocation.note((wholeResult ? "replaced the earlier result in " : "replaced ") + replaced);
                }
            }
            close();
        } catch (IOException failed) {
            throw FolderException.of("write", subject, failed);
        } finally {
            TURN.unlock();
        }
    }

    /** Replaces the files and records them; returns the names of the files whose earlier content was lost. */
    private List<String> replace(List<String> names, boolean wholeResult) throws IOException, FolderException {
        List<Manifest.Line> lines = new ArrayList<>();
        for (String name : names) {
            lines.add(new Manifest.Line(Manifest.checksum(path().resolve(name)), kind.name(), name));
        }
        boolean needsManifest = kind != OutputKind.EXPORT;
        // The first check keeps a rejected draft from creating a manifest. The second holds the lock until the files
        // are in place.
        check(List.of());
        try (Manifest manifest = Manifest.open(staging.target(), needsManifest)) {
            staging.recoverOthers();
            Ownership ownership = new Ownership(staging.target(), kind, manifest);
            requireReplaceable(ownership, names);
            Set<String> old = new TreeSet<>(removed);
            old.addAll(names);
            old.addAll(wholeResult ? ownership.earlierResult(names) : Set.of());
            List<String> lost = new ArrayList<>();
            for (String name : List.copyOf(old)) {
                Path file = staging.target().resolve(name);
                if (Ownership.isInput(file) || (isUnchanged(name) && ownership.conflict(name) != null)) {
                    Files.deleteIfExists(path().resolve(name));
                    old.remove(name);
                    if (Ownership.isInput(file) || ownership.isListed(name)) {
                        // Recording an edited file would let the next command replace it.
                        lines.removeIf(line -> line.name().equals(name));
                    }
                } else if (Files.exists(file)) {
                    if (Files.size(file) > 0 && !isCheckpoint(name) && !isUnchanged(name)) {
                        lost.add(name);
                    }
                } else if (needsManifest) {
                    // Without a manifest there is no lock, so another process may still create the file.
                    old.remove(name);
                }
            }
            manifest.add(lines);
            staging.exchange(old, written());
            manifest.compact(staging.target(), lines);
            return lost;
        }
    }

    /** Returns whether a file is the state of a sweep or a comparison, which is saved again and again. */
    private boolean isCheckpoint(String name) {
        return kind == OutputKind.SUMMARY && name.startsWith("part");
    }

    private List<String> written() throws IOException {
        return Staging.names(path(), Integer.MAX_VALUE);
    }

    /** Returns the sorted paths of the regular files in a directory tree, without unfinished files and without following links. */
    public static List<Path> finishedFiles(Path directory, int depth) throws IOException {
        return Staging.names(directory, depth).stream()
                .map(directory::resolve)
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /** Returns whether the manifest of a directory records a file below it, with the content that the file has now. */
    public static boolean hasWritten(Path directory, Path file) throws IOException {
        String name = directory.relativize(file).toString().replace(File.separatorChar, '/');
        TURN.lock();
        try {
            return Manifest.records(directory, name);
        } finally {
            TURN.unlock();
        }
    }

    private static Path shown(Path directory) {
        return directory.toString().isEmpty() ? Path.of(".") : directory;
    }

    /** Deletes the temporary files. */
    @Override
    public void close() {
        TURN.lock();
        try {
            staging.close();
        } catch (IOException left) {
            Invocation.report(
                    "warning: cannot delete the temporary files in " + path().getParent() + ": " + left.getMessage());
        } finally {
            TURN.unlock();
        }
    }

    /** Prepares for the end of the process: lets a replacement finish, deletes all drafts, and permanently blocks further writes. */
    public static void shutDown() throws InterruptedException {
        if (TURN.tryLock(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            try {
                Staging.closeAll();
            } catch (IOException left) {
                // The next draft in the same directory deletes the rest.
            }
        }
    }
}
