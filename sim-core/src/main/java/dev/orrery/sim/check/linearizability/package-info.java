/**
 * The linearizability checker. A history is linearizable if each operation appears to take effect at one instant between its invocation and
 * its response. In other words, some order of the operations respects real time, and a single copy of the object would have returned the
 * same responses in that order (Herlihy and Wing, Linearizability: a correctness condition for concurrent objects, TOPLAS 1990). A
 * {@link dev.orrery.sim.check.model.Model} specifies the behaviour of the single copy.
 *
 * <p>The check has three steps:
 *
 * <ol>
 *   <li>The history is split by object, since a history is linearizable if and only if each object's history is.
 *   <li>If each value is written only once, a fast path from {@link dev.orrery.sim.check.unambiguous} decides in about the time that it
 *       takes to sort the history.
 *   <li>Otherwise {@link dev.orrery.sim.check.linearizability.Search} looks for a legal order, as Porcupine does: depth-first (Wing and
 *       Gong, Testing and verifying concurrent objects, JPDC 1993), with a cache of visited configurations (Lowe, Testing for
 *       linearizability, 2017). A configuration contains only the operations that are open at one moment, so its size depends on the number
 *       of clients and not on the length of the history.
 * </ol>
 *
 * <p>The search takes exponential time in the worst case. Its budget counts steps and memory, not time, so a verdict is the same on every
 * machine. A history that exceeds the budget is inconclusive.
 *
 * <p>{@link dev.orrery.sim.check.linearizability.SequentialCheck} checks a weaker property, in which the order does not have to respect
 * real time.
 */
@NullMarked
package dev.orrery.sim.check.linearizability;

import org.jspecify.annotations.NullMarked;
