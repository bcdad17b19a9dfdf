package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An argument of an operation, as histories have it: a {@code Long}, a {@code String}, or a list of them, in which null stands for the result
 * of a read.
 */
enum DataForm implements Form<Object> {
    ARGUMENT;

    private static final String NULL = "null";

    @Override
    public String expected() {
        return "an integer, a string, or a list of them";
    }

    @Override
    public @Nullable Object read(YamlNode node, Scope scope) {
        return switch (node) {
            case YamlNode.Sequence sequence -> {
                List<@Nullable Object> items = new ArrayList<>();
                for (YamlNode item : sequence.items()) {
                    Object value = isNull(item) ? null : read(item, scope);
                    if (value == null && !isNull(item)) {
                        yield null;
                    }
                    items.add(value);
                }
                yield Collections.unmodifiableList(items);
            }
            case YamlNode.Scalar scalar
            when !scalar.text().isEmpty() -> {
                String text = scalar.text();
                yield scalar.plain() && text.matches("-?[0-9]{1,18}") ? (Object) Long.valueOf(text) : text;
            }
            case YamlNode.Scalar _, YamlNode.Mapping _ -> {
                scope.wrongKind(node, expected());
                yield null;
            }
        };
    }

    private static boolean isNull(YamlNode node) {
        return node instanceof YamlNode.Scalar scalar
                && scalar.plain()
                && (scalar.text().isEmpty() || scalar.text().equals(NULL));
    }

    @Override
    public String write(Object value) {
        return text(value);
    }

    private static String text(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(DataForm::text).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof String text) {
            boolean isPath = text.matches("/[A-Za-z0-9/_-]*");
            return text.matches("-?[0-9]+|" + NULL) ? '"' + text + '"' : isPath ? text : Flow.text(text);
        }
        return String.valueOf(value);
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return JsonText.object("type", List.of("integer", "string", "array"));
    }
}
