/**
 * The result of a run, as immutable records and as the {@code result.json} document.
 *
 * <p>A result contains everything needed to evaluate a run without running it again, and the three inputs that reproduce it: scenario, seed
 * and version. Times are virtual nanoseconds.
 */
@NullMarked
package dev.orrery.scenarios.result;

import org.jspecify.annotations.NullMarked;
