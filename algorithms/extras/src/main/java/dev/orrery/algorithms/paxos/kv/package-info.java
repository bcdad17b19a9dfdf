/**
 * The system {@code multi-paxos-kv}: a key-value store replicated by Multi-Paxos. It can replace {@code raft-kv} in any scenario: it
 * has the same operations, clients, history checks and event names.
 */
@NullMarked
package dev.orrery.algorithms.paxos.kv;

import org.jspecify.annotations.NullMarked;
