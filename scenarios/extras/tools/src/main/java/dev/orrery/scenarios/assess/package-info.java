/** Assesses a cluster: runs it in situations that each cluster meets, and compares them with its usual state. */
@NullMarked
package dev.orrery.scenarios.assess;

import org.jspecify.annotations.NullMarked;
