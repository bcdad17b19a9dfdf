/**
 * Invariants for Raft. They cover the properties that Raft guarantees at all times, named as in Figure 3 of the paper, as well as the
 * properties that elections depend on, the monotonicity of terms and commit indices, and lease safety. Each invariant examines only the
 * state that has changed since its last check, so all of them can run after every event.
 *
 * <p>At each commit, {@code leader-completeness} also checks whether a server without the entry could be elected. This detects data loss
 * before an election causes it.
 */
@NullMarked
package dev.orrery.algorithms.raft.check;

import org.jspecify.annotations.NullMarked;
