package dev.orrery.scenarios.language.form;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A list of values of one form, in their order.
 *
 * @param expected a description of valid values, for messages and the reference page
 * @param item the form of each item
 * @param least the minimum number of items
 * @param distinct whether duplicates are refused
 */
public record ListForm<T>(String expected, Form<T> item, int least, boolean distinct) implements Form<List<T>> {

    @Override
    public @Nullable List<T> read(YamlNode node, Scope scope) {
        if (!(node instanceof YamlNode.Sequence sequence)) {
            boolean isOne =
                    node instanceof YamlNode.Scalar scalar && !scalar.text().matches("[0-9]*");
            scope.wrongKind(node, expected, isOne ? ": write [" + ((YamlNode.Scalar) node).text() + "]" : "");
            return null;
        }
        List<T> values = new ArrayList<>();
        Map<T, YamlNode> seen = new HashMap<>();
        for (YamlNode one : sequence.items()) {
            T value = item.read(one, scope);
            if (value != null && distinct && seen.putIfAbsent(value, one) != null) {
                scope.problem(ProblemCode.GIVEN_TWICE, one, Problem.quoted(item.write(value)) + " is given twice");
            } else if (value != null) {
                values.add(value);
            }
        }
        if (sequence.items().size() < least) {
            String message = sequence.items().isEmpty() ? "the list is empty" : "the list is too short";
            scope.problem(ProblemCode.LIST_TOO_SHORT, node, message + ": expected " + expected);
            return null;
        }
        return values.size() == sequence.items().size() ? List.copyOf(values) : null;
    }

    /** Returns whether a key of this form also accepts one known name without brackets. Free text could mean something else. */
    boolean acceptsOneItem() {
        return least <= 1 && item.shapes().isEmpty() && !(item instanceof ListForm<?> || item instanceof TextForm<?>);
    }

    /** Returns the entry with a list instead of one item without brackets. */
    YamlNode.Entry expand(YamlNode.Entry entry) {
        return acceptsOneItem()
                        && entry.value() instanceof YamlNode.Scalar one
                        && !List.of("", "~", "null").contains(one.text())
                ? new YamlNode.Entry(entry.key(), one.listHere(List.of(one)))
                : entry;
    }

    @Override
    public String write(List<T> value) {
        return value.stream().map(item::write).collect(Collectors.joining(", ", "[", "]"));
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        Map<String, Object> schema = JsonText.object("type", "array", "items", item.schema(definitions));
        if (least > 0) {
            schema.put("minItems", least);
        }
        if (distinct) {
            schema.put("uniqueItems", true);
        }
        return schema;
    }

    @Override
    public List<Shape<?>> shapes() {
        return item.shapes();
    }
}
