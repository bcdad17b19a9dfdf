/** The trials of a study: their runs on all processors, and the statistics of their results. */
@NullMarked
package dev.orrery.scenarios.study.trials;

import org.jspecify.annotations.NullMarked;
