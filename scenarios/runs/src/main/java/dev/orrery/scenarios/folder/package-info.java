/**
 * Output files: the writer that all commands use ({@link dev.orrery.scenarios.folder.Draft}), the run directories
 * {@code runs/<scenario>/<seed>/}, and the {@code latest} links to the newest run.
 */
@NullMarked
package dev.orrery.scenarios.folder;

import org.jspecify.annotations.NullMarked;
