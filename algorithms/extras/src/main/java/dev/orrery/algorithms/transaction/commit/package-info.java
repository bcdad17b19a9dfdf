/**
 * Atomic commitment by itself, without locks or data: {@link dev.orrery.algorithms.transaction.commit.PaxosCommit}, of which two-phase commit is the
 * case that survives no failure.
 */
@NullMarked
package dev.orrery.algorithms.transaction.commit;

import org.jspecify.annotations.NullMarked;
