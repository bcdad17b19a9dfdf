/**
 * Shrinks a failing run to a minimal case, which has the same failure.
 *
 * <p>{@link dev.orrery.scenarios.shrink.Shrinker} starts with the executed faults, and then applies each {@link
 * dev.orrery.scenarios.shrink.Reduction}, each in one dimension, until none of them succeeds: a fixed point, so that
 * shrinking the result again changes nothing. Lists are reduced by delta debugging (Zeller and Hildebrandt, Simplifying
 * and Isolating Failure-Inducing Input, TSE 2002), numbers by trying smaller round numbers.
 *
 * <p>This works because each random choice has a key of its own, so removing a fault, an operation or a message does
 * not change the others. The budget is a number of runs and not a time, so the result is reproducible.
 */
@NullMarked
package dev.orrery.scenarios.shrink;

import org.jspecify.annotations.NullMarked;
