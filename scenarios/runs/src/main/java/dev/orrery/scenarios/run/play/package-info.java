/**
 * The second stage of a run: {@link dev.orrery.scenarios.run.play.Player} builds the system, starts its clients and faults, and drives the
 * engine to the end.
 */
@NullMarked
package dev.orrery.scenarios.run.play;

import org.jspecify.annotations.NullMarked;
