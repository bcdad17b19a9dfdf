package dev.orrery.sim.disk;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a disk, as reads see them and as they are on the platter. They do not depend on time, and use random choices only for
 * damage.
 */
final class Contents {
    private final Directory directory = new Directory();
    private final Platter platter;
    private final DiskDraws draws;
    private final DiskPort port;
    /** By file: the space reserved in addition to its contents, in bytes. */
    private final Map<String, Long> reservations = new TreeMap<>();

    /** The number of bytes that reach the platter atomically. */
    int sectorBytes = 1;

    private StoredFile root = new StoredFile();
    private long used;
    private int unsynced;

    Contents(DiskDraws draws, DiskPort port) {
        this.platter = new Platter(directory, draws, port);
        this.draws = draws;
        this.port = port;
    }

    /** Returns the size of all files in bytes, as reads see them, and of all reservations. */
    long used() {
        return used;
    }

    /** Returns the number of changes of data and of names that are not durable. */
    int unsynced() {
        return unsynced + directory.unsyncedCount();
    }

    @Nullable
    StoredFile file(String name) {
        return directory.file(name);
    }

    @Nullable
    StoredFile fileOrRoot(String name) {
        return name.equals(FileSystemDisk.ROOT) ? root : file(name);
    }

    List<String> names() {
        return directory.names();
    }

    StoredFile create(String name) {
        return directory.create(name);
    }

    void write(StoredFile file, int offset, byte[] bytes, long ordinal, boolean misdirected) {
        if (bytes.length > 0) {
            used -= file.length();
            file.write(new Unsynced(ordinal, offset, bytes, misdirected), offset + bytes.length);
            used += file.length();
            unsynced++;
        }
    }

    void truncate(StoredFile file, int length, long ordinal) {
        used -= file.length() - length;
        file.truncate(new Unsynced(ordinal, length, null, false));
        unsynced++;
    }

    long reserved(String name) {
        return reservations.getOrDefault(name, 0L);
    }

    void reserve(String name, long bytes) {
        used += bytes - reserved(name);
        reservations.put(name, bytes);
    }

    void rename(String from, StoredFile file, String to) {
        StoredFile replaced = directory.rename(from, file, to);
        used -= replaced == null ? 0 : replaced.length();
    }

    void renameAll(String fromPrefix, String toPrefix) {
        used -= directory.renameAll(fromPrefix, toPrefix);
    }

    void remove(String name, StoredFile file) {
        directory.remove(name);
        used -= file.length();
        reserve(name, 0);
    }

    /** Returns the mark up to which a sync of this file makes names durable. */
    long namesMark(StoredFile file) {
        return directory.markFor(file);
    }

    /** Makes the changes of a file and the changes of names before two marks durable. */
    void makeDurable(String name, StoredFile file, long mark, long namesMark) {
        unsynced -= directory.commitThrough(namesMark);
        for (Unsynced change = file.takeBefore(mark); change != null; change = file.takeBefore(mark)) {
            platter.makeDurable(name, file, change, change.bytes == null ? 0 : change.bytes.length);
            unsynced--;
        }
    }

    /** Makes everything durable and drops the cache. */
    void makeAllDurable() {
        unsynced -= directory.commitThrough(Long.MAX_VALUE);
        for (var each : directory.durable().entrySet()) {
            makeDurable(each.getKey(), each.getValue(), Long.MAX_VALUE, 0);
        }
        directory.dropCache();
    }

    /** Loses the cache. The fate of each unsynced change is drawn. */
    CrashReport losePower(boolean tear) {
        CrashReport report = new PowerLoss(directory, platter, draws, port, sectorBytes).settle(unsynced(), tear);
        unsynced = 0;
        used = directory.size()
                + reservations.values().stream().mapToLong(Long::longValue).sum();
        return report;
    }

    List<String> syncedFiles() {
        return platter.files();
    }

    String rot(int bits, @Nullable String only) {
        return platter.rot(bits, only);
    }

    String wipe() {
        String done = "wiped " + directory.count() + " files of " + used + " bytes";
        directory.clear();
        root = new StoredFile();
        reservations.clear();
        unsynced = 0;
        used = 0;
        return done;
    }
}
