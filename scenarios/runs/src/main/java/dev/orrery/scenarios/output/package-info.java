/**
 * Output files: the writer that all commands use ({@link dev.orrery.scenarios.output.Draft}), the run directories
 * {@code runs/<scenario>/<seed>/}, and the {@code latest} links to the newest run.
 *
 * <p>The file {@code .orrery-files} lists a directory's outputs with their checksums. A file is replaced only if it is listed and
 * unchanged. An export replaces any file. An empty file
 * has nothing to lose, and an input is never replaced.
 *
 * <p>A result is written to a hidden directory, and moved into place when it is complete. If the process is killed during the move, the next command
 * that writes there undoes or completes it. Two commands that write the same result take turns, provided that the file system has locks. A sweep's
 * summary, its JUnit report, each failed run and each saved case are separate results.
 */
@NullMarked
package dev.orrery.scenarios.output;

import org.jspecify.annotations.NullMarked;
