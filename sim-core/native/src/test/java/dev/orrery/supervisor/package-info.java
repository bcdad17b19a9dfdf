/** Tests of the supervisor, with programs that each Linux machine has. */
@NullMarked
package dev.orrery.supervisor;

import org.jspecify.annotations.NullMarked;
