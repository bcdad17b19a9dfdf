/**
 * State machine replication and its client protocol: a deterministic {@link dev.orrery.algorithms.statemachine.StateMachine}, its
 * {@link dev.orrery.algorithms.statemachine.Command}s, and sessions that apply a command exactly once even if its client retries it.
 * {@link dev.orrery.algorithms.statemachine.ReplicaStorage} stores a replica's log and snapshots on disk.
 *
 * <p>This package does not depend on the consensus algorithm that orders the commands, so a scenario can switch algorithms by changing its
 * system. State machine replication follows Schneider (Implementing Fault-Tolerant Services Using the State Machine Approach, 1990). The
 * client protocol and its terminology follow chapter 6 of Ongaro's dissertation (Consensus: Bridging Theory and Practice, 2014).
 *
 * <p>Clients send requests to the server that responded last. After a timeout, they try all other servers, in a shuffled order, before they
 * return to it. A server that is not the leader redirects the client. If that leader has just timed out, the client sends it the command, but
 * moves on without waiting. go-dqlite finds its leader in the same way, except that it always waits.
 */
@NullMarked
package dev.orrery.algorithms.statemachine;

import org.jspecify.annotations.NullMarked;
