/** The micro-operations of the transactions in a history, parsed from the format that Jepsen and Elle workloads use. */
@NullMarked
package dev.orrery.sim.check.transaction.log;

import org.jspecify.annotations.NullMarked;
