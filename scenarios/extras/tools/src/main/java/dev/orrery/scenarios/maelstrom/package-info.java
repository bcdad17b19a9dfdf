/** The translation of a test for Maelstrom (Kingsbury, github.com/jepsen-io/maelstrom) into a scenario. */
@NullMarked
package dev.orrery.scenarios.maelstrom;

import org.jspecify.annotations.NullMarked;
