/** Checked-in files that tests compare with the current output. */
@NullMarked
package dev.orrery.scenarios.golden;

import org.jspecify.annotations.NullMarked;
