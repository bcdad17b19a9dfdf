/**
 * A replicated lock service for transactions whose data is elsewhere: locks on keys and ranges, under leases, with fencing tokens (Burrows, The
 * Chubby lock service, OSDI 2006; Kleppmann, How to do distributed locking, 2016).
 *
 * <p>With {@code locks: service}, {@code lock-db} gets its locks from a {@code LockTable} that Raft replicates, so each lock costs a consensus
 * round. A coordinator that is unresponsive for one {@code lease} loses its locks. Data servers use fencing tokens to reject its late writes,
 * and a restarted server rejects all tokens that it may have forgotten. A prepared transaction outlives its lease, so the data server itself
 * blocks conflicting transactions until the decision.
 */
@NullMarked
package dev.orrery.algorithms.transaction.service;

import org.jspecify.annotations.NullMarked;
