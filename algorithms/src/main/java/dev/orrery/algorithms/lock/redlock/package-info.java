/**
 * Redlock, step by step as specified (Redis documentation, Distributed Locks with Redis, The Redlock Algorithm): a key with an expiry in
 * each of N independent stores. A client that has set it in a quorum of them in time holds the lock. There are no fencing tokens.
 *
 * <p>Real connections are ordered. To model this, a store ignores a set that arrives after the matching delete.
 */
@NullMarked
package dev.orrery.algorithms.lock.redlock;

import org.jspecify.annotations.NullMarked;
