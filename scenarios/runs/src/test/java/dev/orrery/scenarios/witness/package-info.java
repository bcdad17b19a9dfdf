/** A system for tests that reacts to every fault. */
@NullMarked
package dev.orrery.scenarios.witness;

import org.jspecify.annotations.NullMarked;
