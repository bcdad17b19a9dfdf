/**
 * Certificates, the proofs that accompany linearizability verdicts so that you do not have to trust the search.
 *
 * <ul>
 *   <li>A legal history gets a {@link dev.orrery.sim.check.certificate.Linearization}, which is one legal order of its operations. The
 *       {@link dev.orrery.sim.check.explain.LinearizationVerifier} verifies it against the definition of Herlihy and Wing
 *       (Linearizability: a correctness condition for concurrent objects, TOPLAS 1990), using code that no search uses.
 *   <li>An illegal history gets an {@link dev.orrery.sim.check.certificate.Explanation}, which is a minimal set of operations that are
 *       illegal on their own, found by delta debugging. It shows why each order fails and, if possible, identifies the
 *       {@link dev.orrery.sim.check.certificate.Anomaly}. Sets of up to
 *       {@link dev.orrery.sim.check.explain.BruteForceSearch#MAX_OPERATIONS} operations are confirmed by trying all orders, unless
 *       there are too many orders.
 * </ul>
 */
@NullMarked
package dev.orrery.sim.check.certificate;

import org.jspecify.annotations.NullMarked;
