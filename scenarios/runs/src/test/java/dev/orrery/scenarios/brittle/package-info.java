/** A system that fails under known conditions, for tests of shrinking and explaining failures. */
@NullMarked
package dev.orrery.scenarios.brittle;

import org.jspecify.annotations.NullMarked;
