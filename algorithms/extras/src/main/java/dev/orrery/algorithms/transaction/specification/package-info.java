/**
 * The transactions of a run as behaviours of the published specification of transaction commit (Lamport, {@code TCommit.tla}; Gray and
 * Lamport, 2006), with one step for each change of a resource manager. The decision of a coordinator is the action {@code TMCommit} of {@code
 * TwoPhase.tla}. {@link dev.orrery.algorithms.transaction.specification.CommitRecorder} records the steps during a run.
 *
 * <p>The databases differ from the specification as follows:
 *
 * <ul>
 *   <li>the resource managers of a transaction are those where it has written; those where it has only read need no decision;
 *   <li>a resource manager is prepared when its promise is durable, and not already when it begins to write it;
 *   <li>with timestamps, there is no decision of a coordinator: the first resource manager that commits decides;
 *   <li>one that crashes before it is prepared forgets the transaction, and stays in the state working;
 *   <li>one that gives up a transaction before it is prepared may forget that, too, and take part again. Then the abort is no step;
 *   <li>the abort of a prepared transaction need not be durable. A restarted server may find it prepared and ask for the decision again, which
 *       is no step either.
 * </ul>
 */
@NullMarked
package dev.orrery.algorithms.transaction.specification;

import org.jspecify.annotations.NullMarked;
