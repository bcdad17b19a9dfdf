package dev.orrery.scenarios.language.form;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A mapping in which the value of one key determines the other keys: {@code {distribution: lognormal, median: 1ms, p99:
 * 8ms}}.
 *
 * @param expected a description of valid values, for messages and the reference page
 * @param tag the name of that key, which each shape has too
 * @param shapesByTag the mappings by the value of that key
 * @param tagOf returns the tag of a value
 */
public record Tagged<T>(String expected, String tag, Map<String, Shape<T>> shapesByTag, Function<T, String> tagOf)
        implements Form<T> {

    public Tagged {
        shapesByTag = new LinkedHashMap<>(shapesByTag);
    }

    @Override
    public @Nullable T read(YamlNode node, Scope scope) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            scope.wrongKind(node, expected);
            return null;
        }
        YamlNode kind = mapping.find(tag);
        if (kind != null) {
            return shaped(mapping, kind, scope);
        }
        scope.problem(ProblemCode.MISSING_KEY, node, "the key '" + tag + "' is missing: expected " + expected);
        return null;
    }

    private @Nullable T shaped(YamlNode.Mapping mapping, YamlNode kind, Scope scope) {
        if (!(kind instanceof YamlNode.Scalar word) || word.text().isEmpty()) {
            scope.wrongKind(kind, "one of " + String.join(", ", shapesByTag.keySet()));
            return null;
        }
        Shape<T> shape = shapesByTag.get(word.text());
        if (shape == null) {
            scope.unknown(ProblemCode.UNKNOWN_WORD, kind, tag, word.text(), shapesByTag.keySet());
            return null;
        }
        return shape.read(mapping, scope);
    }

    @Override
    public String write(T value) {
        Shape<T> shape = shapesByTag.get(tagOf.apply(value));
        if (shape == null) {
            throw new IllegalArgumentException(value + " is not " + expected);
        }
        return shape.write(value);
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        List<Object> schemas = new ArrayList<>();
        shapesByTag.values().forEach(shape -> schemas.add(shape.schema(definitions)));
        return JsonText.object("oneOf", schemas);
    }

    @Override
    public List<Shape<?>> shapes() {
        return new ArrayList<>(shapesByTag.values());
    }
}
