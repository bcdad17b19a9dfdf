package dev.orrery.scenarios.language.form;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value that may be written in a short way and a long one, which are different kinds of nodes, so that the kind says
 * which is meant: {@code nodes: 5} and {@code nodes: [a, b, c]}.
 *
 * @param expected a description of valid values, for messages and the reference page
 * @param kind the kind of node that has the first form
 * @param first the form of nodes of that kind
 * @param other the form of all other nodes
 * @param writtenAs chooses the form in which a value is written
 */
public record ByKind<T>(
        String expected, Class<? extends YamlNode> kind, Form<T> first, Form<T> other, Function<T, Form<T>> writtenAs)
        implements Form<T> {

    /** Creates a choice between a text, and a list or a mapping. */
    public ByKind(String expected, Form<T> text, Form<T> other, Function<T, Form<T>> writtenAs) {
        this(expected, Scalar.class, text, other, writtenAs);
    }

    @Override
    public @Nullable T read(YamlNode node, Scope scope) {
        if (node instanceof Scalar scalar && scalar.text().isEmpty()) {
            scope.wrongKind(node, expected);
            return null;
        }
        return (kind.isInstance(node) ? first : other).read(node, scope);
    }

    @Override
    public String write(T value) {
        return writtenAs.apply(value).write(value);
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return JsonText.object("anyOf", new ArrayList<>(List.of(first.schema(definitions), other.schema(definitions))));
    }

    @Override
    public Map<String, String> choices() {
        Map<String, String> choices = new LinkedHashMap<>(first.choices());
        choices.putAll(other.choices());
        return choices;
    }

    @Override
    public List<Shape<?>> shapes() {
        return Stream.of(first, other).flatMap(form -> form.shapes().stream()).toList();
    }
}
