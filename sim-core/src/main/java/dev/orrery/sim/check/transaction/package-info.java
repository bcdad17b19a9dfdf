/**
 * Checks of isolation levels, from read uncommitted to strict serializability, on the history that the clients recorded.
 *
 * <p>The method follows Elle (Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from Experimental Observations, VLDB 2020). The
 * reads in a history show that some transactions must have taken effect before others. For example, the writer of a value precedes its
 * readers. These dependencies form a graph. A cycle in the graph is an anomaly, and so is a read of a value that cannot have existed, such
 * as a value from an aborted transaction. Adya (Weak Consistency, 1999) defines each isolation level by the anomalies that it forbids.
 *
 * <p>{@link dev.orrery.sim.check.transaction.TransactionCheck} returns the verdict for a level, and
 * {@link dev.orrery.sim.check.transaction.TransactionAnalysis} finds all anomalies in a history.
 * {@link dev.orrery.sim.check.transaction.VisibilityCheck} checks levels weaker than snapshot isolation.
 */
@NullMarked
package dev.orrery.sim.check.transaction;

import org.jspecify.annotations.NullMarked;
