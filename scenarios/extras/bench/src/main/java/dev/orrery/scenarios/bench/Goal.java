package dev.orrery.scenarios.bench;

/**
 * The upper limit for a figure of a benchmark.
 *
 * @param figure the figure: {@code ratio} or {@code value}
 * @param most the limit
 */
public record Goal(String figure, double most) {}
