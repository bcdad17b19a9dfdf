package dev.orrery.scenarios.output;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The temporary directory of a {@link Draft}. It is inside the output directory, or next to it if that does not exist yet:
 *
 * <pre>{@code
 * out/.orrery-draft-4711-0/new       the files written so far
 * out/.orrery-draft-4711-0/outgoing  the earlier result, while it is moved out
 * out/.orrery-draft-4711-0/replaced  the same directory, while the new files are moved in
 * .out.draft-4711-0/new              the files for a new directory
 * }</pre>
 *
 * <p>A file lock, which the operating system releases when the process ends, distinguishes drafts in use from abandoned
 * drafts. The next draft in the same directory undoes or completes an abandoned replacement. {@link Draft} serializes all calls.
 */
final class Staging {
    /** The name of a temporary directory. The group is the name of an output directory next to it. */
    static final Pattern NAME = Pattern.compile("\\.(?:orrery-|(.+)\\.)draft-\\d+-\\d+");

    private static final String LOCK = "lock";
    private static final String NEW = "new";
    private static final String OUTGOING = "outgoing";
    private static final String REPLACED = "replaced";

    /** The drafts of this process, by their real paths. */
    private static final Map<Path, Staging> OPEN = new HashMap<>();

    private final Path folder;
    private final Path target;
    private final FileChannel lock;

    private Staging(Path folder, Path target, FileChannel lock) {
        this.folder = folder;
        this.target = target;
        this.lock = lock;
    }

    /** Creates a temporary directory for an output directory, and the output directory's parents. */
    static Staging create(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath();
        if (!Files.isDirectory(absolute.resolveSibling(""))) {
            // Windows would report a file among the parents as "no such file".
            if (Stream.iterate(absolute, Objects::nonNull, Path::getParent).anyMatch(Files::isRegularFile)) {
                throw new NotDirectoryException(absolute.toString());
            }
            Files.createDirectories(absolute.resolveSibling(""));
        }
        boolean exists = Files.exists(absolute, LinkOption.NOFOLLOW_LINKS);
        // The real path stays valid if another run changes a link such as runs/latest.
        Path home = (exists ? absolute : absolute.resolveSibling("")).toRealPath();
        String name = exists ? "" : String.valueOf(absolute.getFileName());
        String prefix = (exists ? ".orrery-" : "." + name + ".") + "draft-"
                + ProcessHandle.current().pid() + "-";
        while (true) {
            // A name is never reused: another process that still has the earlier lock file open would take the new
            // draft for abandoned.
            Path folder = home.resolve(prefix + Long.toUnsignedString(System.nanoTime()));
            FileChannel lock = claim(folder);
            if (lock != null) {
                Staging staging = new Staging(folder, home.resolve(name), lock);
                OPEN.put(folder, staging);
                return staging;
            }
        }
    }

    /** Creates and locks a temporary directory; returns null if another draft has taken it. */
    private static @Nullable FileChannel claim(Path folder) throws IOException {
        try {
            Files.createDirectory(folder);
        } catch (FileAlreadyExistsException taken) {
            return null;
        }
        try {
            Files.createDirectory(folder.resolve(NEW));
            FileChannel lock =
                    FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            // Until it is locked, another process can take the directory for abandoned.
            if (tryLock(lock) && Files.exists(folder.resolve(NEW))) {
                return lock;
            }
            lock.close();
            return null;
        } catch (IOException failed) {
            delete(folder);
            throw failed;
        }
    }

    /** Tries to take the lock. On a file system without locks, all drafts count as locked, and none is ever deleted. */
    private static boolean tryLock(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (IOException noLocks) {
            return true;
        }
    }

    /** Returns the directory to write to. */
    Path path() {
        return folder.resolve(NEW);
    }

    /** Returns the real path of the output directory. */
    Path target() {
        return target;
    }

    /** Cleans up after this user's killed processes. This process's drafts are not opened, because closing a file releases its locks. */
    void recoverOthers() {
        recoverIn(target);
        recoverIn(target.resolveSibling(""));
    }

    private void recoverIn(Path directory) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path other : files) {
                Matcher name = NAME.matcher(String.valueOf(other.getFileName()));
                if (name.matches() && !OPEN.containsKey(other.toAbsolutePath())) {
                    recover(other, other.resolveSibling(Objects.requireNonNullElse(name.group(1), "")));
                }
            }
        } catch (IOException unreadable) {
            // The output directory need not exist, and its parent need not be readable.
        }
    }

    private void recover(Path other, Path itsTarget) {
        try (FileChannel channel = FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
            if (Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(folder))
                    && channel.tryLock() != null) {
                new Staging(other, itsTarget, channel).close();
            }
        } catch (OverlappingFileLockException | IOException inUse) {
            // Another process is writing or cleaning it.
        }
    }

    /** Moves the old files out of the output directory, and then the new files in. If a move fails, all moves are undone. */
    void exchange(Collection<String> old, List<String> fresh) throws IOException {
        if (fresh.size() == 1 && fresh.containsAll(old) && !old.isEmpty()) {
            Files.move(path().resolve(fresh.get(0)), target.resolve(fresh.get(0)), StandardCopyOption.ATOMIC_MOVE);
            return;
        }
        Path outgoing = Files.createDirectory(folder.resolve(OUTGOING));
        List<Map.Entry<Path, Path>> moves = new ArrayList<>();
        old.forEach(name -> moves.add(Map.entry(target.resolve(name), outgoing.resolve(name))));
        moves.add(Map.entry(outgoing, folder.resolve(REPLACED)));
        fresh.forEach(name -> moves.add(Map.entry(path().resolve(name), target.resolve(name))));
        for (int next = 0; next < moves.size(); next++) {
            try {
                move(moves.get(next).getKey(), moves.get(next).getValue());
            } catch (IOException failed) {
                for (int done = next - 1; done >= 0; done--) {
                    move(moves.get(done).getValue(), moves.get(done).getKey());
                }
                throw failed;
            }
        }
        for (String name : old) {
            if (name.contains("/")) {
                deleteIfEmpty(target.resolve(name).resolveSibling(""));
            }
        }
    }

    private static void deleteIfEmpty(Path directory) {
        try {
            if (!Files.isSymbolicLink(directory)) {
                Files.deleteIfExists(directory);
            }
        } catch (IOException notEmpty) {
            // It has new charts, or the user's files.
        }
    }

    private static void move(Path from, Path to) throws IOException {
        if (!Files.isDirectory(to.resolveSibling(""))) {
            Files.createDirectories(to.resolveSibling(""));
        }
        Files.move(from, to);
    }

    /** Undoes or completes an unfinished replacement, and deletes the temporary directory. */
    void close() throws IOException {
        if (!lock.isOpen()) {
            return;
        }
        try (lock) {
            OPEN.remove(folder);
            restore(OUTGOING, name -> false);
            // Versions up to 0.3.0 moved the whole run directory, with the user's files, to "old".
            if (Files.exists(folder.resolve(REPLACED)) || Files.exists(folder.resolve("old"))) {
                restore(NEW, name -> false);
                restore("old", name -> RunFolder.FILES.contains(name) || name.startsWith("charts/"));
            }
            delete(path());
        }
        // NFS and Windows cannot delete a directory while a file in it is open.
        delete(folder);
    }

    private void restore(String part, Predicate<String> except) throws IOException {
        for (String name : names(folder.resolve(part), Integer.MAX_VALUE)) {
            if (!except.test(name) && Files.notExists(target.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                move(folder.resolve(part).resolve(name), target.resolve(name));
            }
        }
    }

    /** Closes all drafts of this process. */
    static void closeAll() throws IOException {
        for (Staging staging : List.copyOf(OPEN.values())) {
            staging.close();
        }
    }

    /** Returns the sorted relative names of the files in a directory, which need not exist. Drafts and manifests are omitted. */
    static List<String> names(Path directory, int depth) throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                if (name.equals(Manifest.NAME) || NAME.matcher(name).matches()) {
                    continue;
                }
                if (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                    names.add(name);
                } else if (depth > 1) {
                    names(file, depth - 1).forEach(inner -> names.add(name + "/" + inner));
                }
            }
        } catch (NoSuchFileException | NotDirectoryException none) {
            return List.of();
        }
        Collections.sort(names);
        return names;
    }

    private static void delete(Path file) throws IOException {
        if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> inside = Files.newDirectoryStream(file)) {
                for (Path each : inside) {
                    delete(each);
                }
            } catch (NoSuchFileException deletedByAnother) {
                return;
            }
        }
        Files.deleteIfExists(file);
    }
}
