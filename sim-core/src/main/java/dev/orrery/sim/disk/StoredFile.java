package dev.orrery.sim.disk;

import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A file, independent of its name: its data on the platter, and the changes that are only in the cache. A read applies these changes to the
 * data of the platter. So the cost of a write depends only on its own size, and that of a sync on the data it makes durable.
 */
final class StoredFile {
    /** The maximum length of a file in bytes. */
    static final int MAX_LENGTH = Integer.MAX_VALUE - 8;

    private static final byte[] NOTHING = {};

    private final ArrayDeque<Unsynced> unsynced = new ArrayDeque<>();
    private final SparseBytes platter = new SparseBytes();
    private int durableLength;
    private int length;
    private long changes;
    private long named;

    /** See {@link FileSystemDisk#setAttributes}. */
    byte[] attributes = NOTHING;

    /** Returns the length in bytes as a read sees it. */
    int length() {
        return length;
    }

    /** Returns the number of bytes on the platter. */
    int durableLength() {
        return durableLength;
    }

    /** Returns the number of changes so far, which is the mark up to which a sync makes them durable. */
    long changes() {
        return changes;
    }

    int unsyncedCount() {
        return unsynced.size();
    }

    Iterable<Unsynced> unsynced() {
        return unsynced;
    }

    /** Returns the number of the change of names that gave this file its name; see {@link Directory}. */
    long named() {
        return named;
    }

    void name(long change) {
        named = change;
    }

    void write(Unsynced write, int end) {
        unsynced.add(write);
        changes++;
        length = Math.max(length, end);
    }

    void truncate(Unsynced truncation) {
        unsynced.add(truncation);
        changes++;
        length = truncation.offset;
    }

    byte[] read(int offset, int count) {
        if (offset >= length) {
            return NOTHING;
        }
        byte[] seen = new byte[Math.min(count, length - offset)];
        platter.read(offset, seen, 0, Math.max(0, Math.min(seen.length, durableLength - offset)));
        for (Unsynced change : unsynced) {
            if (change.bytes != null) {
                copyOverlap(change.bytes, change.offset, change.bytes.length, seen, offset);
            } else if (change.offset < offset + seen.length) {
                Arrays.fill(seen, Math.max(0, change.offset - offset), seen.length, (byte) 0);
            }
        }
        return seen;
    }

    /** Copies the part of {@code bytes}, which are at {@code at} in the file, that is inside a window of the file. */
    private static void copyOverlap(byte[] bytes, int at, int count, byte[] window, int windowAt) {
        int from = Math.max(at, windowAt);
        int to = Math.min(at + count, windowAt + window.length);
        if (from < to) {
            System.arraycopy(bytes, from - at, window, from - windowAt, to - from);
        }
    }

    /** Removes the oldest unsynced change from the cache and returns it, if it came before a mark. */
    @Nullable
    Unsynced takeBefore(long mark) {
        return changes - unsynced.size() < mark ? unsynced.poll() : null;
    }

    /** Marks the writes before a mark as clean, although they never reach the platter. */
    void abandonBefore(long mark) {
        long change = changes - unsynced.size();
        for (Unsynced each : unsynced) {
            if (change++ >= mark) {
                return;
            }
            each.abandoned = each.bytes != null;
        }
    }

    /** Drops the cache: reads now see the platter. */
    void dropCache() {
        unsynced.clear();
        length = durableLength;
    }

    /** Writes the first {@code count} bytes to the platter. A gap before them is filled with zeros. */
    void put(int offset, byte[] bytes, int count) {
        extend(offset + count);
        platter.write(offset, bytes, 0, count);
    }

    /** Overwrites data on the platter without extending the file; returns the number of bytes written. */
    int overwrite(int offset, byte[] bytes, int count) {
        int fits = Math.min(count, durableLength - offset);
        platter.write(offset, bytes, 0, fits);
        return fits;
    }

    /** Extends the file on the platter to a length, with zeros. Does nothing to a longer file. */
    void extend(int end) {
        durableLength = Math.max(durableLength, end);
    }

    /** Truncates the file on the platter. */
    void cut(int end) {
        if (end < durableLength) {
            platter.clear(end, durableLength);
            durableLength = end;
        }
    }

    void flip(int offset, int bit) {
        byte[] damaged = new byte[1];
        platter.read(offset, damaged, 0, 1);
        damaged[0] ^= (byte) (1 << bit);
        platter.write(offset, damaged, 0, 1);
    }
}
