/**
 * The text that commands print: summaries, tables and progress. Nothing here decides on an exit code or reads an option.
 */
@NullMarked
package dev.orrery.scenarios.cli.output;

import org.jspecify.annotations.NullMarked;
