/**
 * Consistent hashing, which maps keys to a changing set of members so that a membership change moves few keys.
 *
 * <p>A {@link dev.orrery.algorithms.hashing.Placement} is an immutable snapshot that maps a key's hash to one of its
 * {@link dev.orrery.algorithms.hashing.Members}. The next epoch's placement is derived from the current placement and the new members. All
 * types are plain data structures that work without a simulation. Hash functions come from hash4j and {@link dev.orrery.sim.random.Mix},
 * except where a format requires a specific function.
 */
@NullMarked
package dev.orrery.algorithms.hashing;

import org.jspecify.annotations.NullMarked;
