/**
 * Workloads of transactions. A transaction is a list of steps {@code [f key value]} as in the histories of Jepsen and Elle: {@code r} reads,
 * {@code w} writes a register, {@code append} adds an element to a list. They do not name a check of their own: the isolation level that the
 * system promises is checked.
 */
@NullMarked
package dev.orrery.algorithms.transaction.workload;

import org.jspecify.annotations.NullMarked;
