package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A value that has the form of another type.
 *
 * @param spelling the form in the file
 * @param meaning converts what was read
 * @param written converts a value back
 */
public record Converted<S, T>(Form<S> spelling, Function<S, T> meaning, Function<T, S> written) implements Form<T> {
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
        return spelling.write(written.apply(value));
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return spelling.schema(definitions);
    }

    @Override
    public List<Shape<?>> shapes() {
        return spelling.shapes();
    }
}
