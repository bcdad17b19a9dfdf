package dev.orrery.supervisor;

import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.disk.FileSystemDisk;
import dev.orrery.sim.node.Host;
import dev.orrery.supervisor.Frame.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A program's files on its node's disk. The name of a file is its path, and an empty file whose name ends with a slash is a directory. */
final class StoredFiles {
    /** The prefix of the program's paths. */
    static final String DIRECTORY = "/data/";

    /** Among initial files, this prefix and a path are the key of that path's mode and times. */
    static final String ATTRIBUTES = "attributes:";

    /** Any initial file may be a script. */
    private static final int INITIAL_MODE = 0700;

    /** The file that exists once the initial files are complete. */
    private static final String INSTALLED = "/.installed";

    /** The prefix of files that are created only to sync all earlier changes of names. */
    private static final String MARK = "/.sync:";

    /** The recovery of etcd and PostgreSQL relies on atomic sectors. */
    private static final int SECTOR_BYTES = 512;

    private static final int CHUNK_BYTES = 1 << 18;
    private static final long RETRY_NANOS = 10_000_000;
    private static final int EIO = 5;
    private static final int ENOSPC = 28;

    private final Host host;
    private final FileSystemDisk disk;

    StoredFiles(Host host) {
        this.host = host;
        disk = (FileSystemDisk) host.disk();
        disk.useSectors(SECTOR_BYTES);
    }

    /** A receiver for the content of files. It gets at least one part of each file. */
    @FunctionalInterface
    interface Parts {
        void accept(String path, long offset, long fileLength, byte[] bytes);
    }

    /**
     * Passes all files to a receiver, and then calls back. On an empty disk, it first stores the initial files.
     *
     * @param wallNanos the time of initial files that have no attributes
     */
    void load(SortedMap<String, byte[]> initial, long wallNanos, Parts parts, Runnable then) {
        byte[] fresh = Frame.buffer(new byte[4 * Long.BYTES])
                .putLong(INITIAL_MODE)
                .putLong(wallNanos)
                .putLong(wallNanos)
                .putLong(wallNanos)
                .array();
        Consumer<String> describe =
                path -> disk.setAttributes(nameOf(path), initial.getOrDefault(ATTRIBUTES + path, fresh));
        if (disk.attributes(FileSystemDisk.ROOT).length == 0) {
            describe.accept(DIRECTORY);
        }
        SortedMap<String, byte[]> files = new TreeMap<>(initial);
        files.keySet().removeIf(key -> key.startsWith(ATTRIBUTES));
        if (files.isEmpty() || disk.length(INSTALLED) >= 0) {
            read(new ArrayDeque<>(paths(DIRECTORY)), 0, parts, then);
            return;
        }
        List<Consumer<Disk.Done>> steps = new ArrayList<>();
        files.forEach((path, bytes) -> steps.add(done -> disk.give(path, 0, bytes, done)));
        files.keySet().forEach(path -> steps.add(done -> disk.sync(path, done)));
        Runnable retry = () -> host.after("install", RETRY_NANOS, () -> load(initial, wallNanos, parts, then));
        all(steps, error -> {
            if (error != null) {
                retry.run();
                return;
            }
            files.keySet().forEach(describe);
            create(INSTALLED, last -> {
                if (last != null) {
                    retry.run();
                    return;
                }
                files.forEach((path, bytes) -> parts.accept(path, 0, bytes.length, bytes));
                then.run();
            });
        });
    }

    /** Passes on the modes and times, in the format of {@code attributes.c}. A directory follows its entries, because its mode may lock them. */
    void loadAttributes(BiConsumer<String, byte[]> receiver) {
        Deque<String> paths = new ArrayDeque<>(List.of(DIRECTORY));
        paths(DIRECTORY).forEach(paths::addFirst);
        for (String path : paths) {
            byte[] attributes = disk.attributes(nameOf(path));
            if (attributes.length > 0) {
                receiver.accept(path, attributes);
            }
        }
    }

    private static String nameOf(String path) {
        return path.equals(DIRECTORY) ? FileSystemDisk.ROOT : path;
    }

    /** Returns the response to a thread that asks for the free space. */
    Frame space(int thread) {
        return new Frame(Kind.FREE_SPACE, thread, disk.freeBytes(), disk.usedBytes(), Frame.NOTHING);
    }

    private List<String> paths(String prefix) {
        return disk.files().stream().filter(name -> name.startsWith(prefix)).toList();
    }

    private void read(Deque<String> left, long offset, Parts parts, Runnable then) {
        String path = left.peek();
        if (path == null) {
            then.run();
            return;
        }
        long length = disk.length(path);
        disk.read(path, offset, CHUNK_BYTES, (bytes, error) -> {
            if (error != null) {
                // The data is intact, so the boot waits for the disk.
                host.after("read-again", RETRY_NANOS, () -> read(left, offset, parts, then));
                return;
            }
            // Logs are preallocated, so many chunks contain only zeros.
            if (offset == 0 || !Arrays.equals(bytes, new byte[bytes.length])) {
                parts.accept(path, offset, length, bytes);
            }
            boolean isLast = offset + CHUNK_BYTES >= length;
            if (isLast) {
                left.remove();
            }
            read(left, isLast ? 0 : offset + CHUNK_BYTES, parts, then);
        });
    }

    /**
     * Applies a frame about files to the disk.
     *
     * @param result receives an error number, or 0
     */
    void handle(Frame frame, IntConsumer result) {
        byte[] data = frame.data();
        int end = 0;
        while (data[end] != 0) {
            end++;
        }
        String path = new String(data, 0, end, StandardCharsets.UTF_8);
        byte[] rest = Arrays.copyOfRange(data, end + 1, data.length);
        Disk.Done done = error -> result.accept(error == null ? 0 : error == DiskError.FULL ? ENOSPC : EIO);
        switch (frame.type()) {
            case WRITE -> disk.give(path, frame.first(), rest, frame.second() == 0 ? done : thenSync(path, done));
            case TRUNCATE -> disk.truncate(path, frame.first(), done);
            case DELETE -> disk.delete(path, done);
            case RENAME -> rename(path, new String(rest, StandardCharsets.UTF_8), done);
            case SYNC -> sync(path, done);
            case ATTRIBUTES -> disk.setAttributes(nameOf(path), rest);
            default -> throw new IllegalStateException("unexpected frame " + frame.type());
        }
    }

    private Disk.Done thenSync(String path, Disk.Done done) {
        return error -> {
            if (error == null) {
                disk.sync(path, done);
            } else {
                done.done(error);
            }
        };
    }

    private void create(String path, Disk.Done done) {
        disk.write(path, 0, Frame.NOTHING, thenSync(path, done));
    }

    private void rename(String from, String to, Disk.Done done) {
        if (from.endsWith("/")) {
            disk.renameAll(from, to, done);
        } else {
            disk.rename(from, to, done);
        }
    }

    private void sync(String path, Disk.Done done) {
        if (!path.isEmpty() && !path.endsWith("/")) {
            // Another thread may have just renamed or deleted the file.
            disk.sync(path, error -> done.done(error == DiskError.NO_SUCH_FILE ? null : error));
            return;
        }
        List<Consumer<Disk.Done>> steps = new ArrayList<>();
        if (path.isEmpty()) {
            paths(DIRECTORY).forEach(file -> steps.add(each -> sync(file, each)));
        }
        // A new name each time: writing a mark that a crash has left behind would not be a change of names.
        String mark = MARK + Long.toHexString(host.random().next());
        steps.add(each -> create(mark, error -> disk.delete(mark, ignored -> each.done(error))));
        all(steps, done);
    }

    /** Starts operations, and reports the first error when all have completed. */
    private static void all(List<Consumer<Disk.Done>> operations, Disk.Done done) {
        Disk.Done each = new Disk.Done() {
            private int left = operations.size() + 1;
            private @Nullable DiskError first;

            @Override
            public void done(@Nullable DiskError error) {
                first = first == null ? error : first;
                if (--left == 0) {
                    done.done(first);
                }
            }
        };
        operations.forEach(operation -> operation.accept(each));
        each.done(null);
    }
}
