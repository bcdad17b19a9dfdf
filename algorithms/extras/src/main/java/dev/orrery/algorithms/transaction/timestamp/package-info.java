/**
 * Transactions of {@code raft-txn} that are ordered by timestamps: the option {@code time} other than {@code locks}. Each key has versions, so a
 * transaction that only reads needs no locks. Timestamps come from an oracle, from hybrid logical clocks, or from clocks with a known error.
 *
 * <p>Sources: Taft et al., <i>CockroachDB: The Resilient Geo-Distributed SQL Database</i>, 2020, for the protocol; Peng and Dabek, <i>Large-scale
 * Incremental Processing Using Distributed Transactions and Notifications</i>, 2010, for the oracle; Kulkarni et al., <i>Logical Physical
 * Clocks</i>, 2014; Corbett et al., <i>Spanner: Google's Globally-Distributed Database</i>, 2012, for commit wait.
 *
 * <p>A transaction reads a snapshot at one timestamp, and only group leaders serve reads. A server rejects timestamps that are too far ahead
 * of its own clock.
 *
 * <p>The decision is a log entry in the first group that the transaction writes to. Any server can ask that group for the outcome. If there is
 * no decision yet, the query records an abort, so no participant waits for a coordinator.
 *
 * <ul>
 *   <li><b>{@code oracle}.</b> Numbers issued by the first group's leader, independent of clocks. Before a transaction starts, a majority
 *       confirms that leader. Guarantee: Strict serializability.
 *   <li><b>{@code hybrid}.</b> Hybrid logical clocks. A read moves to a later timestamp if it finds a version that is newer by up to twice
 *       {@code clock-bound}. Guarantee: Strong session serializability and no stale reads, while clock error is within {@code clock-bound}.
 *   <li><b>{@code interval}.</b> The latest possible time according to the clock. A commit waits until this time has passed on all clocks.
 *       Guarantee: Strict serializability, while clock error is within {@code clock-bound}.
 * </ul>
 *
 * <p>With {@code commit: parallel}, a transaction commits as soon as all its writes are in place, and the decision is recorded after the
 * client is notified.
 */
@NullMarked
package dev.orrery.algorithms.transaction.timestamp;

import org.jspecify.annotations.NullMarked;
