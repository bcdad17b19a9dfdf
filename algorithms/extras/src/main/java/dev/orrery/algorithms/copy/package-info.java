/**
 * Primary-replica replication, as in MySQL, PostgreSQL, Redis, MongoDB and Kafka. One server accepts all writes and sends them to the replicas. It may
 * acknowledge a write before any replica has it.
 *
 * <p>The servers hold the data, and a {@code Failover} decides which of them is the primary: by a vote, by monitors, or by a lease. With a vote,
 * {@code confirm: majority}, {@code promote: latest} and {@code fencing}, the system has Raft's guarantees.
 *
 * <p>The option {@code failover} selects who replaces a failed primary:
 *
 * <ul>
 *   <li><b>{@code vote}.</b> A majority of the data servers. Consequence: A pair cannot fail over. Used by: MongoDB.
 *   <li><b>{@code monitors}.</b> Separate monitors with a {@code quorum}. Consequence: A primary that restarts in time keeps its role, with
 *       whatever its disk holds. Used by: Redis Sentinel.
 *   <li><b>{@code lease}.</b> A lease in the node {@code lock-service}. Consequence: A pair fails over, and a primary survives the loss of its
 *       replicas. Used by: Patroni, Kafka.
 * </ul>
 */
@NullMarked
package dev.orrery.algorithms.copy;

import org.jspecify.annotations.NullMarked;
