package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.YamlNode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The form of a value: reads it from a file, writes it back, and describes it.
 *
 * @param <T> the type of the value: immutable, and equal if written alike
 */
public interface Form<T> {

    /** Returns a description of valid values, for messages and the reference page: {@code a duration, such as 250ms}. */
    String expected();

    /** Reads a node. Returns null if the node is invalid, after reporting why. */
    @Nullable
    T read(YamlNode node, Scope scope);

    /** Returns whether a node is valid, without reporting a problem. */
    default boolean accepts(YamlNode node, Scope scope) {
        return read(node, scope.silent()) != null;
    }

    /** Writes a value in one line of YAML, which reads back as an equal value. */
    String write(T value);

    /** Returns a JSON Schema (draft 7) of valid values. */
    Map<String, Object> schema(Definitions definitions);

    /** Returns the allowed words and their descriptions; empty if the values are not a fixed set of words. */
    default Map<String, String> choices() {
        return Map.of();
    }

    /** Returns the mappings that a value may contain, for the reference page. */
    default List<Shape<?>> shapes() {
        return List.of();
    }
}
