/**
 * The first stage of a run: the options and observers that record what happens, such as roles, events and the output of programs.
 */
@NullMarked
package dev.orrery.scenarios.run.observe;

import org.jspecify.annotations.NullMarked;
