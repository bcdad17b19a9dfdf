/**
 * The code that builds and verifies the proofs in {@link dev.orrery.sim.check.certificate}. Start with
 * {@link dev.orrery.sim.check.explain.Explainer}, which reduces an illegal history to a few operations.
 */
@NullMarked
package dev.orrery.sim.check.explain;

import org.jspecify.annotations.NullMarked;
