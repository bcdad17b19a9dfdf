/** The exception that {@link dev.orrery.scenarios.output.SavedRun} throws for a directory that does not contain a finished run. */
@NullMarked
package dev.orrery.reports.run;

import org.jspecify.annotations.NullMarked;
