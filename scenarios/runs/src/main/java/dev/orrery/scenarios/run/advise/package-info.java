/**
 * The last stage of a run: {@link dev.orrery.scenarios.run.advise.Advice} warns about settings and untested faults, and changes no verdict.
 * A new warning belongs here.
 */
@NullMarked
package dev.orrery.scenarios.run.advise;

import org.jspecify.annotations.NullMarked;
