/**
 * Invariants for Paxos: the safety requirements for consensus (Paxos Made Simple §2.1) and the paper's requirements for acceptors. The
 * invariants include their own state in fingerprints, so they can be used for exhaustive model checking.
 */
@NullMarked
package dev.orrery.algorithms.paxos.check;

import org.jspecify.annotations.NullMarked;
