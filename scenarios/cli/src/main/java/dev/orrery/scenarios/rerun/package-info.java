/** Reruns of a stored run: to verify it, to compare it with another run, or to explain it. */
@NullMarked
package dev.orrery.scenarios.rerun;

import org.jspecify.annotations.NullMarked;
