/**
 * Distributed locks: their interface, and the decisions that their safety depends on. Each algorithm has its own package, named as
 * in the literature, and its own system, so that a scenario changes the algorithm by changing its {@code system:}. {@link
 * dev.orrery.algorithms.lock.LockMutants} lists the planted bugs, each of which overrides one decision.
 *
 * <p>Lock holders write to a resource on a node of its own. Mutual exclusion is checked both at the holders and at the resource,
 * since a holder that believes it has the lock can still write too late (Kleppmann, How to do distributed locking, 2016).
 *
 * <p>The resource keeps its data in memory. A crash resets it, and no check blames the lock for that.
 *
 * <h2>Algorithms</h2>
 *
 * <p>N is the number of peers, K is the quorum size, and T is the message latency. A lock with a lease or a TTL tolerates pauses only while
 * its holder checks the lease before each step ({@code checks-lease}). Even then, a delayed write can reach an unfenced resource too late.
 *
 * <ul>
 *   <li><b>{@code central-lock}.</b> Messages per acquisition: 3, plus the response to a release. Synchronisation delay: 2T. Mutual exclusion
 *       holds under: message loss, duplicates, partitions, pauses, and crashes that keep the disk. Blocked by: a server crash, and for one
 *       lease afterwards.
 *   <li><b>{@code lamport-lock}.</b> Messages per acquisition: 3(N-1). Synchronisation delay: T. Mutual exclusion holds under: message loss,
 *       duplicates, partitions, pauses. Blocked by: any peer crash, permanently.
 *   <li><b>{@code ricart-agrawala-lock}.</b> Messages per acquisition: 2(N-1). Synchronisation delay: T. Mutual exclusion holds under: same as
 *       {@code lamport-lock}. Blocked by: same as {@code lamport-lock}.
 *   <li><b>{@code maekawa-lock}.</b> Messages per acquisition: 3(K-1) without contention, 5(K-1) or even more with it. Synchronisation delay:
 *       2T. Mutual exclusion holds under: same as {@code lamport-lock}. Blocked by: a peer crash, once a request needs that peer's vote. The
 *       blocked request keeps its other votes.
 *   <li><b>{@code suzuki-kasami-lock}.</b> Messages per acquisition: 0 with the token, otherwise N. Synchronisation delay: T. Mutual exclusion
 *       holds under: same as {@code central-lock}. Blocked by: a lost token, until all peers are up.
 *   <li><b>{@code raft-lock}.</b> Messages per acquisition: one commit per operation. Synchronisation delay: polling. Mutual exclusion holds
 *       under: minority crashes, pauses, partitions, clock jumps. Blocked by: a majority crash.
 *   <li><b>{@code raft-lease-lock}.</b> Messages per acquisition: two commits (keep-alives need none). Synchronisation delay: polling. Mutual
 *       exclusion holds under: same as {@code raft-lock}. Blocked by: same as {@code raft-lock}.
 *   <li><b>{@code redlock}.</b> Messages per acquisition: 2N requests. Synchronisation delay: polling. Mutual exclusion holds under: crashes
 *       that keep the disk, pauses if the holder checks its lease, and clock drift below 1%. Clock jumps only with {@code expiry-clock:
 *       monotonic}. Blocked by: a majority of stores crashing, and for one TTL after they restart.
 * </ul>
 *
 * <h2>Leases</h2>
 *
 * <p>A client measures its lease from when it sent the last acknowledged keep-alive, and shortens it by {@code drift-bound-ppm}. The server
 * measures from when it received that keep-alive, as in etcd and Chubby.
 */
@NullMarked
package dev.orrery.algorithms.lock;

import org.jspecify.annotations.NullMarked;
