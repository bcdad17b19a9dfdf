package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.PlacementSettings;
import org.jspecify.annotations.Nullable;

/**
 * The additional input of {@code balance --simulate}.
 *
 * @param placement the hashing that is configured, or that the user asked for
 * @param workers the number of requests that the server with the lowest weight processes simultaneously; null to estimate it
 * @param serviceTime the mean service time in nanoseconds; null to use the logged durations
 */
public record SimulationInput(
        ReplayWindow window,
        PlacementSettings placement,

        @Nullable Integer workers,
        @Nullable Long serviceTime) {}
