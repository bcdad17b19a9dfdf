/**
 * The history of a run: all client operations and their results. This is all that a black-box check sees.
 *
 * <p>An operation is invoked once and completes at most once. Its outcome is {@code ok} (it took effect, and the response is known),
 * {@code fail} (it had no effect and never will) or {@code info} (it may have taken effect, may do so at any later time, or may never do
 * so). An operation that never completes also has an unknown outcome. Events are appended in real-time order, so even events in the same
 * nanosecond are ordered.
 *
 * <p>The definition of a history follows Herlihy and Wing (Linearizability: A Correctness Condition for Concurrent Objects, TOPLAS 1990).
 * The three outcomes come from Jepsen. The package {@link dev.orrery.sim.history.file} reads and writes histories.
 */
@NullMarked
package dev.orrery.sim.history;

import org.jspecify.annotations.NullMarked;
