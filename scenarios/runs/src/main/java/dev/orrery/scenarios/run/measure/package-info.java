/**
 * The third stage of a run: {@link dev.orrery.scenarios.run.measure.MeasuredRun} turns the records into metrics, outages and the rows of a
 * report. A new metric belongs here.
 */
@NullMarked
package dev.orrery.scenarios.run.measure;

import org.jspecify.annotations.NullMarked;
