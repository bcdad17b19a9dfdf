package dev.orrery.sim.disk;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.ArrayDeque;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A write-ahead log on a {@link Disk}, for data that a process must not lose. Append a record, sync, and only then acknowledge it.
 *
 * <p>Opening the log reads the valid records from the start. The rest of the file is truncated if a crash can explain it: a torn record, or
 * lost unsynced writes, possibly followed by a hole of zeros and later writes that survived. The rest is reported as {@link Damage} if a
 * later record shows that the missing records were durable, or if an altered record was written completely. In that case, the file stays
 * unchanged until you call {@link #rewrite}.
 *
 * <p>To distinguish corruption from a crash, each record contains the last sequence number that was synced when it was appended, as in
 * protocol-aware recovery (Alagappan et al., <i>Protocol-Aware Recovery for Consensus-Based Storage</i>, FAST 2018). Corruption still looks
 * like a crash if the last synced records are missing entirely, or if the length of such a record changed together with other bits.
 *
 * <p>A failed append or sync loses nothing in memory. All records since the last successful sync are written again before the next sync,
 * because a second sync alone would not write them (Rebello et al., ATC 2020).
 */
@API(status = STABLE, since = "0.1.0")
public final class WriteAheadLog {
    private static final byte[] NOTHING = {};

    private final Disk disk;
    private final String file;
    private final String successor;
    private final LogFrames frames;
    private final Disk.Done onWritten = this::written;
    private final Disk.Done onSynced = this::synced;
    /** The frames since the last successful sync, in order, from {@link #durableEnd} on. The disk shares these arrays. */
    private final ArrayDeque<byte[]> unsynced = new ArrayDeque<>();
    /** The callbacks of syncs: first those covered by the present sync, then later ones. */
    private final ArrayDeque<Disk.Done> waiting = new ArrayDeque<>();

    private String target;
    private long end;
    private long durableEnd;
    private long last;
    private long lastSynced;
    private boolean damaged;
    /** Whether the next sync must first write all unsynced frames, since some may be missing in the file. */
    private boolean unwritten;
    /** Whether the file still has to be replaced by its successor. */
    private boolean replacing;

    private boolean syncing;
    /** Whether the log was rewritten since the present sync began. */
    private boolean overtaken;

    private int covered;
    private long coveredLast;
    private @Nullable DiskError failure;

    private WriteAheadLog(Disk disk, String file, LogScan scan) {
        this.disk = disk;
        this.file = file;
        this.successor = successor(file);
        this.frames = new LogFrames(file);
        this.target = file;
        this.end = scan.end();
        this.durableEnd = end;
        this.last = scan.records().size();
        this.lastSynced = last;
        this.damaged = scan.damage() != null;
    }

    /** The callback for the result of opening a log. */
    @FunctionalInterface
    @API(status = STABLE, since = "0.1.0")
    public interface Opened {
        /**
         * Called when the log has been opened or could not be opened. After an error, you can try to open it again.
         *
         * @param recovery the log and its contents; null on error
         * @param error why the log could not be read, or null
         */
        void opened(@Nullable Recovery recovery, @Nullable DiskError error);
    }

    /**
     * Opens the log in a file, which is created if it does not exist. The log must be the only writer of this file and of the file with
     * {@code .new} appended to its name.
     *
     * @param opened called once, asynchronously
     */
    public static void open(Disk disk, String file, Opened opened) {
        if (disk.length(successor(file)) >= 0) {
            disk.delete(successor(file), error -> {});
        }
        if (disk.length(file) < 0) {
            disk.write(file, 0, NOTHING, error -> recovered(disk, file, new LogScan(file, NOTHING), error, opened));
            return;
        }
        // A killed incarnation may have left data in the cache that is not durable or, after a failed sync, never will
        // be.
        disk.sync(file, error -> {
            if (error == null) {
                read(disk, file, opened);
            } else {
                opened.opened(null, error);
            }
        });
    }

    private static void read(Disk disk, String file, Opened opened) {
        disk.read(file, 0, (int) Math.max(0, disk.length(file)), (bytes, error) -> {
            LogScan scan = new LogScan(file, bytes);
            if (error == null && scan.damage() == null && scan.end() < bytes.length) {
                disk.truncate(file, scan.end(), cut -> {});
                disk.sync(file, failed -> recovered(disk, file, scan, failed, opened));
            } else {
                recovered(disk, file, scan, error, opened);
            }
        });
    }

    private static void recovered(Disk disk, String file, LogScan scan, @Nullable DiskError error, Opened opened) {
        if (error == null) {
            WriteAheadLog log = new WriteAheadLog(disk, file, scan);
            opened.opened(new Recovery(log, List.copyOf(scan.records()), scan.damage()), null);
        } else {
            opened.opened(null, error);
        }
    }

    private static String successor(String file) {
        return file + ".new";
    }

    /**
     * Appends a record. It is durable after a later successful {@link #sync}.
     *
     * @param payload copied; may be empty
     * @return sequence number of the record, from 1. {@link #rewrite} starts again from 1
     * @throws IllegalStateException if the log is corrupted and has not been rewritten
     */
    public long append(byte[] payload) {
        return append(payload, payload.length);
    }

    /**
     * Appends a record as {@link #append(byte[])} does, from a buffer that the caller reuses.
     *
     * @param buffer array that starts with the payload
     * @param length length of the payload in bytes; may be 0
     */
    public long append(byte[] buffer, int length) {
        requireWhole();
        byte[] frame = add(buffer, length, lastSynced);
        if (!unwritten) {
            disk.writeUnacknowledged(target, end - frame.length, frame, onWritten);
        }
        return last;
    }

    private byte[] add(byte[] buffer, int length, long sure) {
        byte[] frame = frames.frame(++last, sure, buffer, length);
        unsynced.add(frame);
        end += frame.length;
        return frame;
    }

    private void written(@Nullable DiskError error) {
        if (error != null) {
            failure = error;
            unwritten = true;
        }
    }

    /**
     * Makes all earlier records durable. Calls made while a sync is in progress are batched into the next sync.
     *
     * @param done called once, in the order of the calls; on error nothing is lost, and a later sync retries
     * @throws IllegalStateException if the log is corrupted and has not been rewritten
     */
    public void sync(Disk.Done done) {
        requireWhole();
        waiting.add(done);
        if (!syncing) {
            startSync();
        }
    }

    /**
     * Replaces the contents of the log atomically: after a crash it has the old or the new contents. Pending syncs complete when the new
     * contents are durable. Later records are appended to them.
     *
     * @param records payloads of the new records
     * @param done called when they are durable; on error they stay in memory, and a later sync retries
     */
    public void rewrite(List<byte[]> records, Disk.Done done) {
        damaged = false;
        replacing = true;
        unwritten = true;
        unsynced.clear();
        end = 0;
        durableEnd = 0;
        last = 0;
        overtaken = syncing;
        for (byte[] record : records) {
            // The new file is renamed only after it is durable, so each record may state that those before it are
            // durable.
            add(record, record.length, last);
        }
        lastSynced = last;
        waiting.add(done);
        if (!syncing) {
            startSync();
        }
    }

    /** Returns the size of the log in bytes. */
    public long size() {
        return end;
    }

    private void requireWhole() {
        if (damaged) {
            throw new IllegalStateException(file + " is corrupt: rewrite it before you use it");
        }
    }

    private void startSync() {
        syncing = true;
        overtaken = false;
        covered = waiting.size();
        failure = null;
        if (unwritten) {
            unwritten = false;
            if (replacing) {
                target = successor;
                disk.delete(successor, error -> {});
            }
            disk.writeUnacknowledged(target, durableEnd, unsyncedBytes(), onWritten);
        }
        coveredLast = last;
        disk.sync(target, onSynced);
    }

    private byte[] unsyncedBytes() {
        byte[] bytes = new byte[(int) (end - durableEnd)];
        int at = 0;
        for (byte[] frame : unsynced) {
            System.arraycopy(frame, 0, bytes, at, frame.length);
            at += frame.length;
        }
        return bytes;
    }

    private void synced(@Nullable DiskError error) {
        if (failure == null && error == null && target.equals(successor)) {
            target = file;
            disk.rename(successor, file, onWritten);
            coveredLast = last;
            disk.sync(file, onSynced);
            return;
        }
        DiskError outcome = failure != null ? failure : error;
        if (outcome != null) {
            unwritten = true;
        } else if (!overtaken) {
            settle();
        }
        // A callback may request another sync, which waits until all callbacks were called.
        for (int called = 0, count = covered; called < count; called++) {
            waiting.remove().done(outcome);
        }
        syncing = false;
        if (!waiting.isEmpty()) {
            startSync();
        }
    }

    private void settle() {
        while (last - unsynced.size() < coveredLast) {
            durableEnd += unsynced.remove().length;
        }
        lastSynced = coveredLast;
        replacing = false;
    }
}
