/**
 * Correctness checks for a run. A {@link dev.orrery.sim.check.HistoryCheck} examines the clients' invocations and responses after the run,
 * like a Jepsen checker. An {@link dev.orrery.sim.check.Invariant} inspects the state of the nodes during the run.
 *
 * <p>Each check is named after its property in the literature. A check that examined nothing is never shown as passed.
 * {@link dev.orrery.sim.check.Availability} and {@link dev.orrery.sim.check.Convergence} check liveness after the faults are healed. The
 * subpackages check consistency.
 */
@NullMarked
package dev.orrery.sim.check;

import org.jspecify.annotations.NullMarked;
