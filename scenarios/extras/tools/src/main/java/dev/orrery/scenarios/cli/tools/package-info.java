/** The commands that the three main uses do not need, with their options and summaries. {@link
 * dev.orrery.scenarios.cli.tools.Tools} adds them to the command line. */
@NullMarked
package dev.orrery.scenarios.cli.tools;

import org.jspecify.annotations.NullMarked;
