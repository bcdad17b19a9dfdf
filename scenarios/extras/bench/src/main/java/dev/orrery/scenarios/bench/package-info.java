/**
 * Benchmarks of the simulator, its checks and hashing, as ratios. Each piece of work is compared with a plain loop that does
 * the same without the simulator, or with one pass over the same history. Both run alternately in the same process, so that a
 * noisy machine slows them alike.
 */
@NullMarked
package dev.orrery.scenarios.bench;

import org.jspecify.annotations.NullMarked;
