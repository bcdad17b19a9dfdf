package dev.orrery.sim.runtime;

import dev.orrery.sim.engine.Event;
import dev.orrery.sim.latency.LatencyPart;
import dev.orrery.sim.latency.Step;
import org.jspecify.annotations.Nullable;

/**
 * An event that is held back by its paused or busy node, or by a partition.
 *
 * @param cause the step that caused the event; null if causes are not recorded
 * @param reason the part of an operation's latency to which the wait belongs
 */
record HeldEvent(Event event, @Nullable Step cause, LatencyPart reason) {}
