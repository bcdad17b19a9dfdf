package dev.orrery.sim.runtime;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import org.jspecify.annotations.Nullable;

/**
 * The temporary files of this process, which are deleted when it exits. If it is killed or halted, the next process that needs a temporary
 * file deletes them. A file lock marks a directory as in use, because a process ID means nothing in another container.
 */
@OutsideTheClockwork("no simulated event sees the name of a temporary file")
public final class TemporaryFiles {

    private static final String PREFIX = "orrery-process-";
    private static final String LOCK = "lock";
    private static final TemporaryFiles OWN = new TemporaryFiles();

    private @Nullable Path directory;
    private @Nullable FileChannel lock;

    private TemporaryFiles() {
        // Windows cannot delete the directory while its lock file is open.
        if (File.separatorChar == '\\') {
            try {
                Runtime.getRuntime().addShutdownHook(new Thread(this::unlock));
            } catch (IllegalStateException exiting) {
                // Only an empty directory remains.
            }
        }
    }

    private synchronized void unlock() {
        try {
            if (lock != null) {
                lock.close();
            }
        } catch (IOException failed) {
            // The end of the process releases it.
        }
    }

    /** Creates an empty file, and returns its absolute path. */
    public static Path create(String prefix, String suffix, FileAttribute<?>... attributes) throws IOException {
        Path file = Files.createTempFile(OWN.directory(), prefix, suffix, attributes);
        file.toFile().deleteOnExit();
        return file;
    }

    private synchronized Path directory() throws IOException {
        if (directory != null && Files.isDirectory(directory)) {
            return directory;
        }
        unlock();
        String ownPrefix = PREFIX + ProcessHandle.current().pid() + "-";
        Path created = Files.createTempDirectory(ownPrefix).toAbsolutePath();
        Path unlocked = created.resolve("unlocked");
        // Unlike a shutdown hook, this waits until an interrupted command has written its results.
        created.toFile().deleteOnExit();
        unlocked.toFile().deleteOnExit();
        created.resolve(LOCK).toFile().deleteOnExit();
        lock = FileChannel.open(unlocked, CREATE_NEW, WRITE);
        try (DirectoryStream<Path> all = Files.newDirectoryStream(created.resolveSibling(""), PREFIX + "*")) {
            if (lock.tryLock() != null) {
                Files.move(unlocked, created.resolve(LOCK));
            }
            for (Path other : all) {
                // Closing the lock file of another class loader in this process would release its lock.
                if (!String.valueOf(other.getFileName()).startsWith(ownPrefix)) {
                    deleteIfAbandoned(other, created);
                }
            }
        } catch (IOException unsupported) {
            // Without locks or a listing, files are deleted only at exit.
        }
        directory = created;
        return created;
    }

    private static void deleteIfAbandoned(Path other, Path own) {
        try {
            if (!Files.isDirectory(other, NOFOLLOW_LINKS)
                    || !Files.getOwner(other, NOFOLLOW_LINKS).equals(Files.getOwner(own))) {
                return;
            }
            try (FileChannel channel = FileChannel.open(other.resolve(LOCK), WRITE);
                    DirectoryStream<Path> files = Files.newDirectoryStream(other)) {
                if (channel.tryLock() == null) {
                    return;
                }
                for (Path file : files) {
                    Files.delete(file);
                }
            }
            Files.delete(other);
        } catch (IOException | OverlappingFileLockException inUse) {
            // Another process is creating or deleting it.
        }
    }
}
