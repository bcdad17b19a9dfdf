/**
 * Repeats recorded runs, and compares them event by event. This proves that a run is a function of scenario, seed and version.
 */
@NullMarked
package dev.orrery.scenarios.replay;

import org.jspecify.annotations.NullMarked;
