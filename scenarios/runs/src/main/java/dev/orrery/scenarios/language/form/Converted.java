package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.YamlNode;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Another spelling of a value, which is read but never written.
 *
 * @param spelling the form in the file
 * @param meaning converts what was read
 */
public record Converted<S, T>(Form<S> spelling, Function<S, T> meaning) implements Form<T> {
    @Override
    public String expected() {
        return spelling.expected();
    }

    @Override
    public @Nullable T read(YamlNode node, Scope scope) {
        S value = spelling.read(node, scope);
        return value == null ? null : meaning.apply(value);
    }

    @Override
    public String write(T value) {
        throw new IllegalStateException("a value is written in its standard form");
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return spelling.schema(definitions);
    }
}
