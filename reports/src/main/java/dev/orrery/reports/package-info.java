/**
 * HTML reports and charts for finished runs. The entry point is {@link dev.orrery.reports.Report}.
 *
 * <p>A report depends only on the files in the run directory. This module does not refer to any specific algorithm.
 */
@NullMarked
package dev.orrery.reports;

import org.jspecify.annotations.NullMarked;
