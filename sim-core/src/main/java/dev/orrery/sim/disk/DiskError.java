package dev.orrery.sim.disk;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** The errors of disk operations, and their corresponding operating system error codes. */
@API(status = STABLE, since = "0.1.0")
public enum DiskError {
    /** No space is left (ENOSPC); nothing was written. */
    FULL,
    /** The data could not be read (EIO). */
    READ_FAILED,
    /** The sync failed (EIO): its data may be lost, and a second sync does not help. */
    SYNC_FAILED,
    /** The file does not exist (ENOENT). */
    NO_SUCH_FILE
}
