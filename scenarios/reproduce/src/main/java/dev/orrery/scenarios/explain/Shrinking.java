package dev.orrery.scenarios.explain;

import dev.orrery.sim.random.Seed;

/**
 * The origin of a case that is explained instead of a long run.
 *
 * @param seed the seed of the long run
 * @param events the number of its events
 * @param isMinimal whether the shrinking finished
 */
public record Shrinking(Seed seed, long events, boolean isMinimal) {}
