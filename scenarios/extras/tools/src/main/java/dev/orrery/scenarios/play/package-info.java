/** The files of the playground, which {@code orrery play} serves or saves. */
@NullMarked
package dev.orrery.scenarios.play;

import org.jspecify.annotations.NullMarked;
