/**
 * Collections of primitive values and searches in them, for code that handles millions of entries.
 */
@NullMarked
package dev.orrery.sim.collection;

import org.jspecify.annotations.NullMarked;
