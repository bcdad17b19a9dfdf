package dev.orrery.sim.disk;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * Corruption in a {@link WriteAheadLog}: records that were durable but can no longer be read.
 *
 * @param file name of the log
 * @param offset offset in bytes of the first missing record; the corruption is at or shortly after this offset
 * @param firstMissing sequence number of the first missing record
 * @param lastSynced highest sequence number that is known to have been durable, at least {@code firstMissing}
 */
@API(status = STABLE, since = "0.1.0")
public record Damage(String file, long offset, long firstMissing, long lastSynced) {
    /** Returns a human-readable description. */
    @Override
    public String toString() {
        return file + " is damaged at byte " + offset + ": record " + firstMissing
                + " cannot be read, and records up to " + lastSynced + " had been synced";
    }
}
