package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import org.jspecify.annotations.Nullable;

/**
 * A kind of scenario that has other top-level keys than {@code system} and {@code workload}. {@link java.util.ServiceLoader} creates it
 * at every start, so it should build its keys only when they are used.
 */
public interface ScenarioKind {
    /** Returns the top-level key that selects this kind. */
    String key();

    /** Returns the top-level keys, from which the schema and the reference are generated too. */
    Shape<Scenario> shape();

    /** Reads a file that has the {@link #key}; returns null if it has errors. */
    @Nullable
    Scenario read(YamlNode.Mapping root, Scope scope);

    /** Returns whether a scenario is of this kind. */
    boolean includes(Scenario scenario);

    /** Writes the {@link #key} of such a scenario and its value as lines of YAML. */
    String writeKey(Scenario scenario);
}
