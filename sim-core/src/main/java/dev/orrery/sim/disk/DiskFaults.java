package dev.orrery.sim.disk;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.random.Probability;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The controls for faults of one disk. A condition affects the operations issued while it is on. It affects neither other disks nor the
 * random choices of other operations. Conditions continue after crashes, until {@link #heal}.
 */
@API(status = STABLE, since = "0.1.0")
public final class DiskFaults {
    private final SimulatedDisk disk;
    private long percent = 100;
    private boolean stalled;
    private boolean full;
    private boolean tearing;
    private Probability readErrors = Probability.NEVER;
    private Probability syncErrors = Probability.NEVER;
    private Probability ignoredSyncs = Probability.NEVER;
    private Probability misdirection = Probability.NEVER;

    /** The number of operations that were delayed because the disk was slow or stalled. */
    long delayed;

    DiskFaults(SimulatedDisk disk) {
        this.disk = disk;
    }

    /**
     * Sets the latency of operations. If the disk becomes faster, pending operations start again at the new speed.
     *
     * @param percent percentage of the usual latency, at least 1: 1000 is ten times as slow
     */
    public void slow(long percent) {
        if (percent < 1) {
            throw new IllegalArgumentException(
                    "latency must be at least 1 percent of the normal latency, not " + percent);
        }
        boolean faster = percent < this.percent;
        this.percent = percent;
        if (faster) {
            disk.speedUp();
        }
    }

    /** Stalls the disk: no operation completes until {@link #resume}, not even a pending one. Operations still take effect. */
    public void stall() {
        stalled = true;
        disk.stall();
    }

    /** Resumes a stalled disk: pending operations complete in order, each after its full latency. */
    public void resume() {
        stalled = false;
        disk.resume();
    }

    /** Sets whether writes that extend a file fail with {@link DiskError#FULL}. */
    public void full(boolean on) {
        full = on;
    }

    /** Sets the probability that a read fails with {@link DiskError#READ_FAILED}. The stored data is undamaged. */
    public void readErrors(Probability chance) {
        readErrors = chance;
    }

    /**
     * Sets the probability that a sync fails with {@link DiskError#SYNC_FAILED}. The cache still marks its writes as clean, so no later sync
     * writes them. They are read until the next successful sync of the file, or a crash that loses the cache; then the old data is there,
     * or zeros. Truncations and changes of names stay unsynced, and a later sync makes them durable. (All file systems studied by Rebello
     * et al., ATC 2020, mark the pages as clean.)
     */
    public void syncErrors(Probability chance) {
        syncErrors = chance;
    }

    /**
     * Sets the probability that a sync succeeds without an effect, as on a drive that ignores flushes of its volatile cache. The data stays
     * unsynced, and a later sync can make it durable.
     */
    public void ignoreSyncs(Probability chance) {
        ignoredSyncs = chance;
    }

    /**
     * Sets the probability that a write is misdirected. It is read correctly while it is unsynced. When it reaches the platter, it overwrites
     * data at a random place of a random file, and the old data, or zeros, stay in its own place. It never extends another file.
     */
    public void misdirect(Probability chance) {
        misdirection = chance;
    }

    /**
     * Makes the next crash that loses the cache tear the last unsynced write of at least two bytes, if there is one.
     *
     * @return a description for people
     */
    public String tear() {
        tearing = true;
        return "the next kill tears the last unsynced write";
    }

    /** Ends the effect of {@link #tear}. */
    public void spare() {
        tearing = false;
    }

    /**
     * Returns the time in nanoseconds after which all pending operations have ended; {@link Long#MAX_VALUE} while the disk is stalled, and 0
     * for a node that is down.
     */
    public long busyNanos() {
        return disk.busyNanos();
    }

    /** Returns the files that have synced data, in which bits can rot. */
    public List<String> syncedFiles() {
        return disk.syncedFiles();
    }

    /**
     * Flips random bits of durable data at once. A later write of the same byte hides the damage, and repairs it when it is synced.
     *
     * @param bits number of different bits, at least 1
     * @param file the file to damage, or null for any
     * @return a description for people
     */
    public String bitRot(int bits, @Nullable String file) {
        if (bits < 1) {
            throw new IllegalArgumentException("number of bits must be at least 1, not " + bits);
        }
        return disk.rot(bits, file);
    }

    /**
     * Deletes all data at once, cache and platter, while the process runs.
     *
     * @return a description for people
     */
    public String wipe() {
        return disk.wipe();
    }

    /** Ends all conditions. Damaged data stays damaged. */
    public void heal() {
        slow(100);
        full(false);
        readErrors(Probability.NEVER);
        syncErrors(Probability.NEVER);
        ignoreSyncs(Probability.NEVER);
        misdirect(Probability.NEVER);
        spare();
        resume();
    }

    boolean stalled() {
        return stalled;
    }

    boolean full() {
        return full;
    }

    boolean failsRead(long draw) {
        return readErrors.test(draw);
    }

    boolean failsSync(long draw) {
        return syncErrors.test(draw);
    }

    boolean ignoresSync(long draw) {
        return ignoredSyncs.test(draw);
    }

    boolean misdirects(long draw) {
        return misdirection.test(draw);
    }

    /** Returns whether the present crash must tear a write, and resets that. */
    boolean takeTear() {
        boolean tear = tearing;
        tearing = false;
        return tear;
    }

    long slowed(long latencyNanos) {
        if (percent == 100) {
            return latencyNanos;
        }
        delayed++;
        return Math.multiplyHigh(latencyNanos, percent) == 0 && latencyNanos * percent >= 0
                ? latencyNanos * percent / 100
                : Long.MAX_VALUE;
    }
}
