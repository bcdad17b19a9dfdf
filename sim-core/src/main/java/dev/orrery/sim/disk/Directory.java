package dev.orrery.sim.disk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The file names of a disk, as reads see them and as they are on the platter. Between the two is a journal: changes of names become durable
 * in their original order, as in a journaling file system. Changes of names and writes of data have no order between them, so a renamed
 * file may survive without its data (Pillai et al., <i>All File Systems Are Not Created Equal</i>, OSDI 2014).
 */
final class Directory {
    private final TreeMap<String, StoredFile> names = new TreeMap<>();
    private final TreeMap<String, StoredFile> durable = new TreeMap<>();
    private final ArrayDeque<Change> journal = new ArrayDeque<>();
    private long changes;
    private long lastRemoval;

    /** The latest name that was looked up, with its file; null after a change of names. Most writes go to the same log. */
    private @Nullable String latestName;

    private @Nullable StoredFile latestFile;

    /** A step of a change: {@code name} now refers to {@code file}, or to no file, and {@code gone} does not exist any more. */
    record Step(
            String name,
            @Nullable StoredFile file,
            @Nullable String gone) {}

    /** An atomic change of names, which a trace shows under {@code name}. */
    record Change(String name, List<Step> steps) {
        Change(String name, @Nullable StoredFile file, @Nullable String gone) {
            this(name, List.of(new Step(name, file, gone)));
        }
    }

    @Nullable
    StoredFile file(String name) {
        if (!name.equals(latestName)) {
            latestName = name;
            latestFile = names.get(name);
        }
        return latestFile;
    }

    /** Returns the names as reads see them, in order. */
    List<String> names() {
        return List.copyOf(names.keySet());
    }

    /** Returns the files on the platter, by name. */
    Map<String, StoredFile> durable() {
        return durable;
    }

    int unsyncedCount() {
        return journal.size();
    }

    StoredFile create(String name) {
        StoredFile file = new StoredFile();
        names.put(name, file);
        file.name(record(new Change(name, file, null)));
        return file;
    }

    /** Renames a file, and returns the file that had the new name before. */
    @Nullable
    StoredFile rename(String from, StoredFile file, String to) {
        names.remove(from);
        file.name(record(new Change(to, file, from)));
        return names.put(to, file);
    }

    /** Replaces a prefix of names in one change, and returns the size of the replaced files in bytes. */
    long renameAll(String fromPrefix, String toPrefix) {
        List<Step> steps = new ArrayList<>();
        long change = record(new Change(toPrefix, steps));
        long replacedBytes = 0;
        for (String from : names()) {
            if (from.startsWith(fromPrefix)) {
                String to = toPrefix + from.substring(fromPrefix.length());
                StoredFile file = Objects.requireNonNull(names.remove(from));
                file.name(change);
                steps.add(new Step(to, file, from));
                StoredFile replaced = names.put(to, file);
                replacedBytes += replaced == null ? 0 : replaced.length();
            }
        }
        return replacedBytes;
    }

    void remove(String name) {
        names.remove(name);
        lastRemoval = record(new Change(name, null, null));
    }

    private long record(Change change) {
        latestName = null;
        journal.add(change);
        return ++changes;
    }

    /** Returns the mark up to which a sync of a file makes names durable: its own name, and all earlier deletions. */
    long markFor(StoredFile file) {
        return Math.max(file.named(), lastRemoval);
    }

    /**
     * Makes the changes of names up to a mark durable.
     *
     * @return number of unsynced changes of data in files that were deleted by this
     */
    int commitThrough(long mark) {
        int gone = 0;
        while (oldestUnsynced() <= mark && !journal.isEmpty()) {
            gone += commit(journal.remove());
        }
        return gone;
    }

    /** Returns the number of the oldest change of names that is not durable, from 1. */
    long oldestUnsynced() {
        return changes - journal.size() + 1;
    }

    @Nullable
    Change takeOldestUnsynced() {
        return journal.poll();
    }

    /** Makes a change durable; returns the number of unsynced changes of data in a file that was deleted by it. */
    int commit(Change change) {
        int gone = 0;
        for (Step step : change.steps) {
            if (step.gone != null) {
                durable.remove(step.gone);
            }
            StoredFile before = step.file == null ? durable.remove(step.name) : durable.put(step.name, step.file);
            gone += before == null || before == step.file ? 0 : before.unsyncedCount();
        }
        return gone;
    }

    /** Drops the cache: reads now see the names on the platter. */
    void dropCache() {
        latestName = null;
        journal.clear();
        names.clear();
        names.putAll(durable);
    }

    /** Deletes all files, including those that are only in the journal. */
    void clear() {
        durable.values().forEach(StoredFile::dropCache);
        for (Change change : journal) {
            for (Step step : change.steps) {
                if (step.file != null) {
                    step.file.dropCache();
                }
            }
        }
        durable.clear();
        dropCache();
    }

    /** Returns the size of all files in bytes, as reads see them. */
    long size() {
        long size = 0;
        for (StoredFile file : names.values()) {
            size += file.length();
        }
        return size;
    }

    int count() {
        return names.size();
    }
}
