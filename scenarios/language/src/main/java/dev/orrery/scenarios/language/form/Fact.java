package dev.orrery.scenarios.language.form;

/**
 * Context that the value of one key provides and other keys are validated against, such as the names of the nodes. Facts
 * are compared by identity.
 *
 * @param <T> the type of the context
 */
// The parameter gives Scope.provide and Scope.known the same type.
@SuppressWarnings("UnusedTypeParameter")
public final class Fact<T> {
    private final String name;

    /** Creates a fact that has no value yet. */
    public Fact(String name) {
        this.name = name;
    }

    @Override
    public String toString() {
        return name;
    }
}
