/**
 * The commands of {@code orrery}, one class each. A command writes its result to standard output and everything else to
 * standard error; its exit code reports the outcome. Options that several commands have are in {@code cli.options}, summaries
 * and tables in {@code cli.output}.
 */
@NullMarked
package dev.orrery.scenarios.cli;

import org.jspecify.annotations.NullMarked;
