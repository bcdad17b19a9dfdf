/**
 * Run directories, {@code runs/<scenario>/<seed>/}, and the {@code latest} links to the newest run.
 *
 * <p>A run is written to a temporary directory, which is moved to its final path when it is complete (see
 * {@link dev.orrery.scenarios.folder.Draft}). Even if the process is killed, the directory contains either the previous run or the new run,
 * never a mixture. {@code result.json} is written last, except for the HTML report, which can be regenerated from it.
 */
@NullMarked
package dev.orrery.scenarios.folder;

import org.jspecify.annotations.NullMarked;
