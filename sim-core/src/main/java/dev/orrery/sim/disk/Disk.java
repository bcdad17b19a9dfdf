package dev.orrery.sim.disk;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A node's disk, which stores named files of bytes.
 *
 * <p>Operations are asynchronous. Each returns immediately and later invokes its callback in the same incarnation. No callbacks run after a
 * crash. Operations on one disk take effect in the order in which they were issued, so a read sees all earlier writes. A completed write is
 * only in the cache until {@link #sync} makes it durable.
 */
@API(status = STABLE, since = "0.1.0")
public interface Disk {
    /**
     * Appends to a file. Creates the file if it does not exist.
     *
     * @param bytes copied, so the caller may reuse the array
     */
    void append(String file, byte[] bytes, Done done);

    /** Writes at {@code offset}. A gap before it reads as zeros. Creates the file if it does not exist. */
    void write(String file, long offset, byte[] bytes, Done done);

    /**
     * Writes as {@link #write} does, but takes ownership of the array instead of copying it.
     *
     * @param bytes must not be modified afterwards
     */
    default void give(String file, long offset, byte[] bytes, Done done) {
        write(file, offset, bytes, done);
    }

    /**
     * Writes as {@link #give} does, but reports only failure. A successful write takes the same disk time but has no completion event. This
     * is cheaper if you wait for a later {@link #sync} anyway.
     *
     * @param failed called only if the write fails
     */
    default void writeUnacknowledged(String file, long offset, byte[] bytes, Done failed) {
        give(file, offset, bytes, error -> {
            if (error != null) {
                failed.done(error);
            }
        });
    }

    /** Reads up to {@code length} bytes from {@code offset}. The result is shorter at the end of the file, and empty beyond it. */
    void read(String file, long offset, int length, Read read);

    /** Makes this file's name and all earlier writes to it durable. */
    void sync(String file, Done done);

    /** Truncates a file to {@code length} bytes. Does nothing to a shorter file. */
    void truncate(String file, long length, Done done);

    /** Renames a file atomically, replacing a file with the new name. The change is durable after a sync of {@code to}. */
    void rename(String from, String to, Done done);

    /** Deletes a file. It is not an error if the file does not exist. The change is durable after the next sync of any file on this disk. */
    void delete(String file, Done done);

    /**
     * Reserves space for a file in addition to its contents, like {@code fallocate}, and replaces any earlier reservation. Use this to
     * simulate large data without storing its bytes. A reservation is durable immediately and is released with the file. The default
     * implementation does nothing.
     *
     * @param bytes the reserved space in bytes, at least 0
     * @param done called with {@link DiskError#FULL} if there is not enough space, in which case the earlier reservation remains
     */
    default void reserve(String file, long bytes, Done done) {
        done.done(null);
    }

    /**
     * Makes power failures act as on ext4 with a real drive: each sector of a file keeps a content that it once had in the cache, and a file
     * does not grow past a lost append. Without this call, a write can be torn at any byte. The default implementation does nothing.
     *
     * @param bytes the size of a sector, at least 1
     */
    default void useSectors(int bytes) {}

    /** Returns the length of a file in bytes, as a read would see it now; -1 if it does not exist. Takes no time. */
    long length(String file);

    /**
     * Returns the names of all files, as a read would see them now. Takes no time. The default implementation throws an exception.
     *
     * @throws UnsupportedOperationException if this disk cannot list its files
     */
    default List<String> files() {
        throw new UnsupportedOperationException("this disk does not list its files");
    }

    /** The callback of an operation without a result. */
    @FunctionalInterface
    @API(status = STABLE, since = "0.1.0")
    interface Done {
        /**
         * Called when the operation has completed.
         *
         * @param error the error, or null on success
         */
        void done(@Nullable DiskError error);
    }

    /** The callback of a read. */
    @FunctionalInterface
    @API(status = STABLE, since = "0.1.0")
    interface Read {
        /**
         * Called when the read has completed.
         *
         * @param bytes the data; empty on error
         * @param error the error, or null on success
         */
        void read(byte[] bytes, @Nullable DiskError error);
    }
}
