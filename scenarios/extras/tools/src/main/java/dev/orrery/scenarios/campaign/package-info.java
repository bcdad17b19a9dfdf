/**
 * The search for planted bugs: a few general scenarios with common faults, a common workload and all checks, none of
 * them written for a particular bug. The campaign finds the bugs that are planted in an algorithm, and nothing in the
 * algorithm without them. This shows how much a campaign without a failure is worth.
 *
 * <p>The scenarios are in the folder {@code campaign} of the library, and {@link dev.orrery.scenarios.sweep.Sweep} runs
 * them. This is mutation testing with bugs that occurred in real systems.
 */
@NullMarked
package dev.orrery.scenarios.campaign;

import org.jspecify.annotations.NullMarked;
