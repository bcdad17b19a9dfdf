package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.run.Subject;

/**
 * A variant of a scenario.
 *
 * @param name the difference to the other variants, such as {@code system.nodes=3}
 * @param subject the scenario with its text
 */
public record Variant(String name, Subject subject) {
    /** The name of a scenario as it is written. */
    public static final String UNCHANGED = "unchanged";
}
