package dev.orrery.programs.file;

import dev.orrery.programs.thread.PinnedException;
import dev.orrery.programs.thread.SimulatedThread;
import dev.orrery.programs.thread.Threads;
import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.disk.SparseBytes;
import dev.orrery.sim.node.Host;
import java.io.IOException;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel.MapMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The tree of files that a program sees in one incarnation of its node. Reads find what was written before; each change also goes to the disk, and the
 * thread waits for its result, as in a system call. Other threads see a change while it is on its way, so that two of them can append to one file.
 *
 * <p>On the disk, the name of a file is its path, and an empty file with a slash at its end stands for a directory. One with two slashes and a
 * target stands for a symbolic link.
 */
public final class Volume {
    /** The time after which mapped memory that the program has written is also written to the disk. */
    private static final long WRITE_BACK_NANOS = 1_000_000_000;

    private static final long READ_RETRY_NANOS = 10_000_000;
    private static final int MAX_NAME = 255;
    private static final int MAX_PATH = 4_096;
    private static final int MAX_LINKS = 40;
    private static final String LINK = "//";

    /** The prefix of the names of files that are made only to sync the changes of names before them. */
    private static final String MARK = "/.sync:";

    /** The working folder of the virtual machine, which programs see as the root. */
    private static final String ROOT = Path.of("").toAbsolutePath().toString();

    /** The folder for temporary files, which every machine has. */
    static final String TEMPORARY = "/tmp";

    private final Threads threads;
    private final Host host;
    private final Disk disk;
    private final Map<String, Entry> entries = new TreeMap<>();
    private final MappedFiles mapped = new MappedFiles();
    private final LongSupplier clock;
    /** The watches of folders. */
    final FolderWatches watches;

    private long lastNumber;
    private long marks;
    private boolean writesBack;

    /**
     * Creates a tree without files.
     *
     * @param clock returns the time of day in nanoseconds since 1970
     */
    public Volume(Threads threads, Host host, LongSupplier clock) {
        this.threads = threads;
        this.host = host;
        disk = host.disk();
        this.clock = clock;
        watches = new FolderWatches(threads);
        for (String path : List.of("/", "/dev", "/etc", TEMPORARY)) {
            Entry folder = entry(/* isDirectory= */ true);
            folder.isOfMachine = true;
            entries.put(path, folder);
        }
        Entry sink = entry(/* isDirectory= */ false);
        sink.isOfMachine = true;
        sink.isNullDevice = true;
        entries.put("/dev/null", sink);
    }

    /** Adds a file that each machine has, and that does not count as a file of the program. */
    public void provide(String path, String content) {
        Entry file = entry(/* isDirectory= */ false);
        file.isOfMachine = true;
        file.write(0, content.getBytes(StandardCharsets.UTF_8));
        entries.put(path, file);
    }

    private Entry entry(boolean isDirectory) {
        return new Entry(isDirectory, ++lastNumber, clock.getAsLong());
    }

    /** A directory, or the content of a file. */
    static final class Entry {
        final boolean isDirectory;
        private final SparseBytes bytes = new SparseBytes();
        private int length;
        /** Its number on this volume. */
        final long number;

        long modifiedNanos;
        int permissions;
        /** Whether it is a system file, which directory listings leave out. */
        boolean isOfMachine;

        /** Whether it discards what is written to it. */
        boolean isNullDevice;

        /** The path to which a symbolic link refers; null for anything else. */
        @Nullable
        String target;

        /** The name on the disk; null if it was deleted while it was open. */
        @Nullable
        String name;

        Entry(boolean isDirectory, long number, long modifiedNanos) {
            this.isDirectory = isDirectory;
            this.number = number;
            this.modifiedNanos = modifiedNanos;
            permissions = isDirectory ? 0x1ED : 0x1A4;
        }

        int length() {
            return length;
        }

        int read(long from, byte[] into, int offset, int count) {
            if (from >= length) {
                return -1;
            }
            int read = (int) Math.min(count, length - from);
            bytes.read((int) from, into, offset, read);
            return read;
        }

        /** Copies the content from an offset until the buffer is full or the file ends. */
        void copy(int from, ByteBuffer into) {
            byte[] copied = new byte[Math.max(0, Math.min(into.remaining(), length - from))];
            bytes.read(from, copied, 0, copied.length);
            into.put(copied);
        }

        /** Returns the offset of the first byte in a buffer that differs from the content; -1 if there is none. */
        int mismatch(int from, ByteBuffer other) {
            int count = Math.max(0, Math.min(other.remaining(), length - from));
            return bytes.mismatch(from, other.duplicate().limit(other.position() + count));
        }

        private void write(long to, byte[] from) {
            int end = Math.addExact(Math.toIntExact(to), from.length);
            bytes.write((int) to, from, 0, from.length);
            length = Math.max(length, end);
        }

        private void truncate(long to) {
            if (to < length) {
                bytes.clear((int) to, length);
                length = (int) to;
            }
        }
    }

    /** Reads the files of earlier incarnations, and then calls back. */
    public void load(Runnable then) {
        List<String> files = new ArrayList<>(disk.files());
        // A crash can leave marks behind. Writing one of those again would not change a name, so its sync would not
        // cover earlier changes.
        marks = files.stream()
                .filter(name -> name.startsWith(MARK))
                .mapToLong(name -> Long.parseLong(name.substring(MARK.length())))
                .max()
                .orElse(0);
        files.removeIf(name -> name.startsWith(MARK));
        load(files, then);
    }

    private void load(List<String> left, Runnable then) {
        if (left.isEmpty()) {
            then.run();
            return;
        }
        String name = left.remove(left.size() - 1);
        disk.read(name, 0, (int) Math.max(0, disk.length(name)), (bytes, error) -> {
            if (error == DiskError.READ_FAILED) {
                // The data is intact, so the program must not find an empty file. The boot waits for the disk instead.
                left.add(name);
                host.after("read-again", READ_RETRY_NANOS, () -> load(left, then));
                return;
            }
            int link = name.indexOf(LINK);
            Entry entry = entry(link < 0 && name.endsWith("/"));
            entry.name = name;
            entry.write(0, bytes);
            entry.target = link < 0 ? null : name.substring(link + LINK.length());
            String path = link > 0
                    ? name.substring(0, link)
                    : entry.isDirectory ? name.substring(0, name.length() - 1) : name;
            entries.put(path, entry);
            // The name of a directory may be lost, while a file in it is not.
            for (String parent = parent(path); !entries.containsKey(parent); parent = parent(parent)) {
                entries.put(parent, entry(/* isDirectory= */ true));
            }
            load(left, then);
        });
    }

    // --- paths ---

    private static String inside(String text) {
        return text.equals(ROOT) || text.startsWith(ROOT + "/") ? text.substring(ROOT.length()) : text;
    }

    /** Returns the absolute path of a file, without {@code .} and {@code ..}. */
    private static String path(String text) {
        return Path.of("/", inside(text)).normalize().toString();
    }

    String absolute(String text) {
        return path(text);
    }

    /** Returns the absolute path of a file in a directory that exists. If it is a symbolic link, that is not followed. */
    String locate(String text) throws Errno {
        return locate(text, MAX_LINKS);
    }

    private String locate(String text, int links) throws Errno {
        if (text.length() >= MAX_PATH) {
            throw new Errno(Errno.NAME_TOO_LONG);
        }
        String path = "/";
        String[] names = inside(text).split("/", -1);
        for (int i = 0; i < names.length; i++) {
            path = follow(path, links);
            Entry folder = entries.get(path);
            if (folder == null) {
                throw new Errno(Errno.NO_SUCH_FILE);
            }
            if (!folder.isDirectory) {
                throw new Errno(Errno.NOT_A_DIRECTORY);
            }
            if (names[i].getBytes(StandardCharsets.UTF_8).length > MAX_NAME) {
                throw new Errno(Errno.NAME_TOO_LONG);
            }
            if (names[i].equals("..")) {
                path = parent(path);
            } else if (!names[i].isEmpty() && !names[i].equals(".")) {
                path = path.equals("/") ? "/" + names[i] : path + "/" + names[i];
            }
        }
        return path;
    }

    /** Returns the path to which a symbolic link leads; the same path if it is not a link. */
    private String follow(String path, int links) throws Errno {
        Entry entry = entries.get(path);
        if (entry == null || entry.target == null) {
            return path;
        }
        if (links == 0) {
            throw new Errno(Errno.TOO_MANY_LINKS);
        }
        String target = entry.target.startsWith("/") ? entry.target : parent(path) + "/" + entry.target;
        return follow(locate(target, links - 1), links - 1);
    }

    /** Returns the absolute path of a file in a directory that exists, without symbolic links. */
    String locateTarget(String text) throws Errno {
        return follow(locate(text), MAX_LINKS);
    }

    /** Returns a file; null if there is none. */
    @Nullable
    Entry lookUp(String text) {
        try {
            return text.isEmpty() ? null : entries.get(locateTarget(text));
        } catch (Errno missing) {
            return null;
        }
    }

    /** Returns a file, or what a symbolic link refers to. */
    Entry existing(String text) throws Errno {
        return existing(text, /* follows= */ true);
    }

    Entry existing(String text, boolean follows) throws Errno {
        Entry entry = text.isEmpty() ? null : entries.get(follows ? locateTarget(text) : locate(text));
        if (entry == null) {
            throw new Errno(Errno.NO_SUCH_FILE);
        }
        return entry;
    }

    private static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? "/" : path.substring(0, slash);
    }

    /** Returns the names in a directory, in order. */
    List<String> list(String path) {
        String prefix = path.equals("/") ? path : path + "/";
        return entries.entrySet().stream()
                .filter(each -> !each.getValue().isOfMachine)
                .map(Map.Entry::getKey)
                .filter(each -> each.length() > prefix.length()
                        && each.startsWith(prefix)
                        && each.indexOf('/', prefix.length()) < 0)
                .map(each -> each.substring(prefix.length()))
                .toList();
    }

    // --- files in memory ---

    MappedByteBuffer map(Entry entry, MapMode mode, long from, int size) {
        if (!writesBack) {
            writesBack = true;
            threads.afterwards(this::writeBack);
        }
        return mapped.map(entry, mode, Math.toIntExact(from), size);
    }

    /** Writes mapped memory to the disk from time to time, as an operating system does. */
    private void writeBack() {
        host.after("write-back", WRITE_BACK_NANOS, () -> {
            readMemory(null);
            writeBack();
        });
    }

    /**
     * Copies the changes in mapped memory to their files.
     *
     * @param only the file that is read or written next; null for all
     */
    public void readMemory(@Nullable Entry only) {
        mapped.collect(only, this::writeBack);
    }

    private void writeBack(Entry entry, long offset, byte[] bytes) {
        entry.write(offset, bytes);
        mapped.update(entry, offset, bytes);
        String name = entry.name;
        if (name != null) {
            threads.afterwards(() -> disk.writeUnacknowledged(name, offset, bytes, error -> {}));
        }
    }

    /** Ends the mapping of a buffer, and returns whether there was one. */
    public boolean unmap(Buffer buffer) {
        return mapped.unmap(buffer, this::writeBack);
    }

    /** Writes mapped memory to the disk. */
    public void force(MappedByteBuffer memory) throws IOException {
        Entry entry = mapped.file(memory);
        if (entry != null) {
            force(entry);
        }
    }

    // --- changes ---

    Entry create(String path, boolean isDirectory) throws IOException {
        return create(path, isDirectory, null);
    }

    /** @param target the path to which a new symbolic link refers; null for anything else */
    Entry create(String path, boolean isDirectory, @Nullable String target) throws IOException {
        if (entries.containsKey(path)) {
            throw new Errno(Errno.EXISTS);
        }
        Entry entry = entry(isDirectory);
        entry.target = target;
        String name = name(entry, path);
        entry.name = name;
        entries.put(path, entry);
        watches.changed(FolderWatches.CREATED, path);
        touch(entry);
        try {
            change(done -> disk.write(name, 0, new byte[0], done));
        } catch (IOException failed) {
            entries.remove(path, entry);
            throw failed;
        }
        return entry;
    }

    /** Returns the name of a file on the disk. */
    private static String name(Entry entry, String path) {
        return entry.isDirectory ? path + "/" : entry.target != null ? path + LINK + entry.target : path;
    }

    private void touch(Entry entry) {
        entry.modifiedNanos = clock.getAsLong();
        if (entry.name != null) {
            watches.changed(FolderWatches.MODIFIED, entry.name);
        }
    }

    void write(Entry entry, long offset, byte[] bytes) throws IOException {
        if (entry.isNullDevice) {
            return;
        }
        readMemory(entry);
        int length = entry.length();
        byte[] replaced = new byte[bytes.length];
        entry.read(offset, replaced, 0, replaced.length);
        entry.write(offset, bytes);
        mapped.update(entry, offset, bytes);
        touch(entry);
        String name = entry.name;
        if (name == null) {
            return;
        }
        try {
            change(done -> disk.write(name, offset, bytes, done));
        } catch (IOException failed) {
            entry.write(offset, replaced);
            if (entry.length() == offset + bytes.length) {
                entry.truncate(length);
            }
            throw failed;
        }
    }

    void setLength(Entry entry, long length) throws IOException {
        if (length > entry.length()) {
            write(entry, length - 1, new byte[1]);
            return;
        }
        entry.truncate(length);
        touch(entry);
        String name = entry.name;
        if (name != null) {
            change(done -> disk.truncate(name, length, done));
        }
    }

    void force(Entry entry) throws IOException {
        readMemory(entry);
        String name = entry.name;
        if (entry.isDirectory) {
            // Several threads may sync folders at once.
            String mark = MARK + ++marks;
            perform(done -> disk.write(mark, 0, new byte[0], error -> disk.sync(mark, done)));
            change(done -> disk.delete(mark, done));
        } else if (name != null) {
            perform(done -> disk.sync(name, done));
        }
    }

    /**
     * Deletes a file, or a directory without files.
     *
     * @param isDirectory which of them it must be; null for any
     */
    @Nullable
    Object delete(String text, @Nullable Boolean isDirectory) throws IOException {
        Entry entry = existing(text, /* follows= */ false);
        String path = locate(text);
        if (isDirectory != null && isDirectory != entry.isDirectory) {
            throw new Errno(entry.isDirectory ? Errno.IS_A_DIRECTORY : Errno.NOT_A_DIRECTORY);
        }
        if (text.equals(".") || path.equals("/")) {
            throw new Errno(Errno.INVALID);
        }
        if (entry.isDirectory && !list(path).isEmpty()) {
            throw new Errno(Errno.NOT_EMPTY);
        }
        String name = entry.name;
        entries.remove(path);
        watches.changed(FolderWatches.DELETED, path);
        entry.name = null;
        if (name != null) {
            change(done -> disk.delete(name, done));
        }
        return null;
    }

    /** Moves a file or a directory, in place of a file or an empty directory. */
    @Nullable
    Object rename(String fromText, String toText) throws IOException {
        Entry moved = existing(fromText, /* follows= */ false);
        String from = locate(fromText);
        String to = locate(toText);
        Entry replaced = entries.get(to);
        if (from.equals(to)) {
            return null;
        }
        if (to.startsWith(from + "/")) {
            throw new Errno(Errno.INVALID);
        }
        if (replaced != null && replaced.isDirectory != moved.isDirectory) {
            throw new Errno(replaced.isDirectory ? Errno.IS_A_DIRECTORY : Errno.NOT_A_DIRECTORY);
        }
        if (replaced != null && replaced.isDirectory && !list(to).isEmpty()) {
            throw new Errno(Errno.NOT_EMPTY);
        }
        if (replaced != null) {
            replaced.name = null;
        }
        if (moved.isDirectory) {
            for (String child : list(from)) {
                rename(from + "/" + child, to + "/" + child, moved);
            }
        }
        move(from, to, moved);
        return null;
    }

    /** Moves a file in a directory that is being moved. */
    private void rename(String from, String to, Entry directory) throws IOException {
        entries.putIfAbsent(parent(to), directory);
        rename(from, to);
    }

    private void move(String from, String to, Entry moved) throws IOException {
        String name = moved.name;
        String next = name(moved, to);
        entries.remove(from);
        entries.put(to, moved);
        watches.changed(FolderWatches.MOVED_FROM, from);
        watches.changed(FolderWatches.MOVED_TO, to);
        moved.name = next;
        if (name != null) {
            change(done -> disk.rename(name, next, done));
        }
    }

    /** Makes a change on the disk, and lets the current thread wait for it unless the thread is pinned. */
    private void change(Consumer<Disk.Done> operation) throws IOException {
        try {
            perform(operation);
        } catch (PinnedException pinned) {
            // The change still happens; the program only misses its latency and a possible error.
            pinned.ignore();
        }
    }

    /** Lets the current thread wait for an operation of the disk. */
    private void perform(Consumer<Disk.Done> operation) throws IOException {
        SimulatedThread self = threads.current();
        Result result = new Result();
        threads.afterwards(() -> operation.accept(error -> {
            result.isDone = true;
            result.error = error;
            if (result.isAwaited) {
                threads.wake(self);
            }
        }));
        try {
            while (!result.isDone) {
                threads.await(0);
            }
        } finally {
            result.isAwaited = false;
        }
        if (result.error != null) {
            throw failure(result.error);
        }
    }

    private static final class Result {
        boolean isAwaited = true;
        boolean isDone;

        @Nullable
        DiskError error;
    }

    private static Errno failure(DiskError error) {
        return new Errno(
                switch (error) {
                    case FULL -> Errno.FULL;
                    case NO_SUCH_FILE -> Errno.NO_SUCH_FILE;
                    case READ_FAILED, SYNC_FAILED -> Errno.FAILED;
                });
    }
}
