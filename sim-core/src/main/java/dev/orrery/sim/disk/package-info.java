/**
 * Simulated disks with files, a cache between a write and durable storage, and the faults of real disks. Synced data survives a crash,
 * while each unsynced write is kept, lost or torn.
 *
 * <p>The faults follow Ganesan et al., <i>Redundancy Does Not Imply Fault Tolerance</i> (FAST 2017), and Rebello et al., <i>Can
 * Applications Recover from fsync Failures?</i> (ATC 2020); the effects of a crash follow Pillai et al., <i>All File Systems Are Not
 * Created Equal</i> (OSDI 2014). The algorithms store their data in the write-ahead log, which distinguishes crashes from corruption as in
 * Alagappan et al., <i>Protocol-Aware Recovery for Consensus-Based Storage</i> (FAST 2018).
 */
@NullMarked
package dev.orrery.sim.disk;

import org.jspecify.annotations.NullMarked;
