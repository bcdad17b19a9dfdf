package dev.orrery.sim.disk;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The disk of a node: a platter, a cache, and their faults. It survives crashes of the node. Each incarnation gets its own {@link Disk}
 * from {@link #open}, which is closed by the crash or stop.
 *
 * <p>Operations take effect when they are issued, and complete one after the other in the same order, each with a random latency. A sync
 * covers the earlier writes to its file and makes them durable when it completes; after a crash before that they count as unsynced. The
 * random key of an operation is made of the disk's key, the kind of the operation, and its ordinal among its kind over the life of the
 * disk. The fate of an unsynced change in a crash has the same kind of key.
 *
 * <p>A file holds at most 2 GiB less 9 bytes; writing beyond that fails with {@link DiskError#FULL}.
 */
public final class SimulatedDisk {
    final DiskConfig config;
    final DiskPort port;
    final DiskDraws draws;
    final Contents contents;
    final OpenDisk.Ordinals ordinals = new OpenDisk.Ordinals();
    private final DiskFaults faults = new DiskFaults(this);
    private @Nullable OpenDisk open;

    /**
     * Creates an empty disk.
     *
     * @param key key of its random choices, made of the run's seed and the node
     */
    public SimulatedDisk(DiskConfig config, long key, DiskPort port) {
        this.config = config;
        this.port = port;
        this.draws = new DiskDraws(key);
        this.contents = new Contents(draws, port);
    }

    /** Takes all later random choices from another key. */
    public void reseed(long key) {
        draws.reseed(key);
    }

    /**
     * Opens the disk for the next incarnation.
     *
     * @throws IllegalStateException if the previous incarnation has not ended
     */
    public Disk open() {
        if (open != null) {
            throw new IllegalStateException("the disk is open: crash or stop it first");
        }
        open = new OpenDisk(this);
        return open;
    }

    /** Returns a closed disk, for an incarnation that has ended. It ignores all operations. */
    public Disk closed() {
        OpenDisk closed = new OpenDisk(this);
        closed.close();
        return closed;
    }

    /**
     * Crashes the disk. The {@link Disk} of the present incarnation is closed, and its callbacks are not called any more.
     *
     * @return the numbers of unsynced changes that were kept, lost and torn
     */
    public CrashReport crash(CrashPolicy policy) {
        close();
        return switch (policy) {
            case KEEP -> new CrashReport(contents.unsynced(), 0, 0);
            case LOSE_UNSYNCED -> contents.losePower(faults.takeTear());
            case WIPE -> {
                int lost = contents.unsynced();
                contents.wipe();
                yield new CrashReport(0, lost, 0);
            }
        };
    }

    /**
     * Shuts the disk down cleanly: everything is synced at once, regardless of active faults, and then the disk is closed. Writes whose
     * sync failed before stay lost.
     */
    public void stop() {
        close();
        contents.makeAllDurable();
    }

    /** Returns the controls for faults of this disk. */
    public DiskFaults faults() {
        return faults;
    }

    /** Returns the number of changes that a crash could lose now: writes, truncations and changes of names that are not durable. */
    public int unsynced() {
        return contents.unsynced();
    }

    /** Returns the number of operations that were delayed because the disk was slow or stalled. */
    public long delayedOperations() {
        return faults.delayed;
    }

    private void close() {
        if (open != null) {
            open.close();
            open = null;
        }
    }

    void stall() {
        if (open != null) {
            open.queue().stall();
        }
    }

    void resume() {
        if (open != null) {
            open.queue().resume();
        }
    }

    void speedUp() {
        if (open != null) {
            open.queue().speedUp();
        }
    }

    List<String> syncedFiles() {
        return contents.syncedFiles();
    }

    String rot(int bits, @Nullable String only) {
        return contents.rot(bits, only);
    }

    String wipe() {
        return contents.wipe();
    }

    /** Returns the current content of a file, without a disk operation; null if it does not exist. */
    public byte @Nullable [] content(String name) {
        StoredFile file = contents.file(name);
        return file == null ? null : file.read(0, file.length());
    }
}
