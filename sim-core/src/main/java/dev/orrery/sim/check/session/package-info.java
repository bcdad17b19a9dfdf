/**
 * Checks of session guarantees: read your writes, monotonic reads, monotonic writes and writes follow reads (Terry et al., Session
 * guarantees for weakly consistent replicated data, PDIS 1994), and of causal consistency (Bouajjani et al., On verifying causal
 * consistency, POPL 2017). A linearizable store provides all of them, but a store that reads from replicas may not.
 *
 * <p>A guarantee is violated for a key if no order of the key's versions is consistent with it. For a list, the reads reveal the version
 * order. For a register, the order is known only if a {@link dev.orrery.sim.check.Witness} explains the reads. Otherwise, each guarantee is
 * checked against other guarantees, which are assumed to hold except for keys that violate them:
 *
 * <ul>
 *   <li>monotonic reads against monotonic writes and writes follow reads;
 *   <li>read your writes against all three others;
 *   <li>monotonic writes, and writes follow reads, against monotonic reads.
 * </ul>
 *
 * <p>For example, one client writes 1 and then 2, and another client reads 2 and then 1. Both monotonic reads and monotonic writes are
 * reported as violated, because either could be the cause. The message lists the assumed guarantees. A violation that contradicts none of
 * them is not detected.
 */
@NullMarked
package dev.orrery.sim.check.session;

import org.jspecify.annotations.NullMarked;
