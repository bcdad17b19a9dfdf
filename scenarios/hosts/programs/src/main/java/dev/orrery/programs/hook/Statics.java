package dev.orrery.programs.hook;

import java.util.Map;
import java.util.Set;

/**
 * The static state of a reusable class, as its original class file declares it.
 *
 * @param kinds the first character of the descriptor of each static field, except for constants
 * @param finals the names of the fields among them that are final
 * @param hasDefaults whether it is an interface that is initialized together with the classes that implement it
 * @param mayWait whether its initializer is expected to block
 */
public record Statics(
        Map<String, Character> kinds,
        Set<String> finals,
        boolean isInterface,
        boolean hasInitializer,
        boolean hasDefaults,
        boolean mayWait) {}
