package dev.orrery.reports.balance;

import org.jspecify.annotations.Nullable;

/**
 * The additional input of {@code balance --simulate}.
 *
 * @param workers the number of requests that the server with the lowest weight processes simultaneously; null to estimate it
 * @param serviceTime the mean service time in nanoseconds; null to use the logged durations
 */
public record SimulationInput(
        ReplayWindow window,

        @Nullable Integer workers,
        @Nullable Long serviceTime) {}
