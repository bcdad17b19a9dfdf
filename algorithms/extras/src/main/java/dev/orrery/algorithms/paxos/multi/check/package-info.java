/**
 * Invariants for Multi-Paxos. They cover consensus in each instance (Paxos Made Simple §2.1), the rules for acceptors and leaders, and the
 * requirement that replicas execute the same commands in the same order (§3). They are checked against what the servers announce to each
 * other.
 */
@NullMarked
package dev.orrery.algorithms.paxos.multi.check;

import org.jspecify.annotations.NullMarked;
