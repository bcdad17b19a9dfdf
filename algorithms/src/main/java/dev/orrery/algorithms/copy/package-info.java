/**
 * Primary-replica replication, as in MySQL, PostgreSQL, Redis, MongoDB and Kafka. One server accepts all writes and sends them to the replicas. It may
 * acknowledge a write before any replica has it.
 *
 * <p>The servers hold the data, and a {@code Failover} decides which of them is the primary: by a vote, by monitors, or by a lease. With a vote,
 * {@code confirm: majority}, {@code promote: latest} and {@code fencing}, the system has Raft's guarantees.
 */
@NullMarked
package dev.orrery.algorithms.copy;

import org.jspecify.annotations.NullMarked;
