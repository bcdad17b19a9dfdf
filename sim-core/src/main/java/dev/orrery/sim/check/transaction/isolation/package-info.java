/**
 * Transaction anomalies, and the isolation levels that forbid them.
 *
 * <p>The levels and most anomalies follow Adya (Weak Consistency, 1999; Adya, Liskov and O'Neil, Generalized Isolation Level Definitions,
 * ICDE 2000). Snapshot isolation follows the generalized definition of Cerone and Gotsman (Analysing Snapshot Isolation, PODC 2016), which
 * forbids any cycle in which no two anti-dependencies are adjacent. The strong and strong session variants follow Daudjee and Salem (Lazy
 * Database Replication with Snapshot Isolation, VLDB 2006).
 */
@NullMarked
package dev.orrery.sim.check.transaction.isolation;

import org.jspecify.annotations.NullMarked;
