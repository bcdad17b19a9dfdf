/** The translation of a command line for Maelstrom (Kingsbury, github.com/jepsen-io/maelstrom) into a scenario. */
@NullMarked
package dev.orrery.scenarios.cli.maelstrom;

import org.jspecify.annotations.NullMarked;
