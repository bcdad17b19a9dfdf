/**
 * The random choices of a simulation: one seed, split into named keys, from which values are generated.
 *
 * <p>The key of a choice identifies its subject (this link, this kind of message, the third of its kind), not a position in one long
 * stream. So adding or removing a choice does not change any other. The generator is SplitMix64 (Steele, Lea and Flood, <i>Fast Splittable
 * Pseudorandom Number Generators</i>, OOPSLA 2014), whose n-th output costs no more than its first, as lookup by key requires.
 *
 * <p>A {@link dev.orrery.sim.random.Distribution} turns one random value into a duration, and a
 * {@link dev.orrery.sim.random.KeyDistribution} turns it into a key. Logarithms and powers are in tables built with {@link StrictMath}; a
 * lookup uses only integers.
 */
@NullMarked
package dev.orrery.sim.random;

import org.jspecify.annotations.NullMarked;
