/**
 * Parsing and formatting of durations such as {@code 1.5ms}, for scenarios, options and messages. Inside the simulator a time is a
 * {@code long} in nanoseconds.
 */
@NullMarked
package dev.orrery.sim.time;

import org.jspecify.annotations.NullMarked;
