/**
 * The core simulator, which is independent of the simulated system. {@link dev.orrery.sim.Simulation} is the entry point.
 *
 * <p>A run is a pure function of the scenario, the seed and the version. It executes on a single thread. Virtual time is a {@code long} in
 * nanoseconds, and events are ordered by time and then by sequence number. Nothing in these packages reads a real clock, starts a thread or
 * accesses a file, and the build rejects code that does.
 *
 * <p>{@link dev.orrery.sim.runtime} describes how an event reaches its node. That package does not depend on the types in this package.
 */
@NullMarked
package dev.orrery.sim;

import org.jspecify.annotations.NullMarked;
