package dev.orrery.reports.nodes;

/**
 * A reason why the real servers may get other requests than the placement of keys shows.
 *
 * @param isSimulated whether a simulation models the cause, so that the reason does not apply to it
 */
public record Caveat(String text, boolean isSimulated) {}
