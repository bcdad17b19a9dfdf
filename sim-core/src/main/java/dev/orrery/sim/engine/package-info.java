/**
 * The event loop, its queue, and the digest of a run's schedule.
 *
 * <p>Events are ordered by (time, sequence). Events at the same time run in the order in which they were scheduled, so the order never
 * depends on the implementation of the queue.
 */
@NullMarked
package dev.orrery.sim.engine;

import org.jspecify.annotations.NullMarked;
