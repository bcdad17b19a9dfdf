package dev.orrery.scenarios.run.observe;

import java.util.List;

/**
 * The classes that are written together with a system, as opposed to its libraries.
 *
 * @param prefix the first three components of a package name, such as {@code com.example.shop}; empty for the unnamed package
 */
public record Project(String prefix) {
    private static final int COMPONENTS = 3;

    /** Returns the project of a class. */
    public static Project of(String className) {
        List<String> parts = List.of(className.split("\\.", -1));
        return new Project(String.join(".", parts.subList(0, Math.min(COMPONENTS, parts.size() - 1))));
    }

    /** Returns whether a class belongs to this project. */
    public boolean contains(String className) {
        return prefix.isEmpty() ? !className.contains(".") : className.startsWith(prefix + ".");
    }

    /** Returns whether this is a part of Orrery. */
    public boolean isOrrery() {
        return prefix.startsWith("dev.orrery.");
    }
}
