/**
 * The lock manager of a database: modes, queues, and policies against deadlocks. It is a plain data structure that needs no simulation.
 *
 * <p>Sources: Gray, Lorie, Putzolu and Traiger, <i>Granularity of Locks and Degrees of Consistency in a Shared Data Base</i>, 1976, for the
 * modes; Rosenkrantz, Stearns and Lewis, <i>System Level Concurrency Control for Distributed Database Systems</i>, 1978, for wait-die and
 * wound-wait.
 *
 * <p>{@code RangeLocks} prevents phantoms by also locking the gaps between keys.
 *
 * <p>{@code orrery run lock-contention} finds the crossover between the policies, using only the lock manager. For n concurrent transactions
 * with k locks each on D keys, waiting is best until k²n/D reaches about 2. Beyond that, {@code detect} thrashes: nearly all transactions
 * wait, while throughput still grows under the other policies.
 *
 * <p>Twice as many locks cause four times as many waits and sixteen times as many deadlocks. {@code orrery run lock-waits} compares these
 * measurements with the formulas of Gray et al. (1996).
 */
@NullMarked
package dev.orrery.algorithms.transaction.lock;

import org.jspecify.annotations.NullMarked;
