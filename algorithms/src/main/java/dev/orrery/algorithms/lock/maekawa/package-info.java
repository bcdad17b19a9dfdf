/**
 * Maekawa's algorithm (A square root N Algorithm for Mutual Exclusion in Decentralized Systems, ACM TOCS 1985): a peer needs the votes
 * of a quorum, and any two quorums overlap. INQUIRE, FAILED and YIELD (in the paper RELINQUISH) resolve deadlocks, including the FAILED
 * that Sanders found missing (The Information Structure of Distributed Mutual Exclusion Algorithms, ACM TOCS 1987).
 *
 * <p>Quorums are projective planes for 3, 7, 13, 21 and 31 peers, and otherwise rows and columns of a grid (§4).
 */
@NullMarked
package dev.orrery.algorithms.lock.maekawa;

import org.jspecify.annotations.NullMarked;
