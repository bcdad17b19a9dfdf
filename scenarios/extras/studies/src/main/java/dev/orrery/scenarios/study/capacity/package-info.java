/** The study {@code capacity}: the latency of a scenario's cluster by its load, and the load at which it becomes too high. */
@NullMarked
package dev.orrery.scenarios.study.capacity;

import org.jspecify.annotations.NullMarked;
