/**
 * Rewrites classes when they are loaded: those of the JDK by an agent, for threads that are simulated, and those of programs by a class loader
 * of their own.
 */
@NullMarked
package dev.orrery.programs.rewrite;

import org.jspecify.annotations.NullMarked;
