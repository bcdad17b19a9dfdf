package dev.orrery.scenarios.language.form;

import dev.orrery.reports.document.JsonText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The JSON Schema of a mapping, with which editors complete and check a scenario. */
final class MappingSchema {

    private MappingSchema() {}

    /** Returns the schema of a shape, with its constraints on several keys. */
    static Map<String, Object> of(
            Shape<?> shape,
            List<Shape.Exclusion> exclusions,
            List<Supplier<List<Object>>> conditions,
            Definitions definitions) {
        Map<String, Object> properties = new LinkedHashMap<>();
        List<Object> required = new ArrayList<>();
        List<Object> all = new ArrayList<>();
        for (Key<?, ?> key : shape.keys()) {
            properties.put(key.name(), property(key, definitions));
            if (key.isRequired() && spellings(shape, key).size() == 1) {
                required.add(key.name());
            } else if (key.isRequired()) {
                all.add(JsonText.object("oneOf", spellings(shape, key)));
            }
        }
        for (Alias alias : shape.aliases()) {
            if (!shape.isConditional(alias)) {
                // All faults share the aliases of their target, so the schema defines each of those once.
                properties.put(
                        alias.name(),
                        alias.inner() == null
                                ? property(shape, alias, definitions)
                                : definitions.reference(
                                        alias.key() + "-alias-" + alias.name(),
                                        () -> property(shape, alias, definitions)));
            }
        }
        Map<String, Object> schema = JsonText.object(
                "type",
                "object",
                "description",
                shape.description(),
                "additionalProperties",
                false,
                "properties",
                properties);
        shape.otherKeys().ifPresent(rest -> {
            Map<String, Object> others = rest.form().schema(definitions);
            schema.put("additionalProperties", others.getOrDefault("additionalProperties", true));
        });
        if (!required.isEmpty()) {
            schema.put("required", required);
        }
        exclusions.forEach(exclusion -> all.add(schema(shape, exclusion)));
        conditions.forEach(condition -> all.addAll(condition.get()));
        if (!all.isEmpty()) {
            schema.put("allOf", all);
        }
        return schema;
    }

    private static Map<String, Object> property(Key<?, ?> key, Definitions definitions) {
        Map<String, Object> form = key.form().schema(definitions);
        if (key.form() instanceof ListForm<?> list && list.acceptsOneItem()) {
            form = JsonText.object("anyOf", List.of(form, list.item().schema(definitions)));
        }
        Map<String, Object> property = JsonText.object("description", documentation(key));
        if (key.allowsEmpty()) {
            property.put("anyOf", List.of(form, JsonText.object("type", "null")));
        } else if (form.containsKey("$ref")) {
            // Draft 7 ignores all keywords beside a reference.
            property.put("allOf", List.of(form));
        } else {
            property.putAll(form);
        }
        return property;
    }

    private static Map<String, Object> property(Shape<?> shape, Alias alias, Definitions definitions) {
        Form<?> form = formOf(shape, alias.key());
        if (alias.inner() != null) {
            form = formOf(form.shapes().get(0), alias.inner());
        }
        Map<String, Object> value = form.schema(definitions);
        List<Object> allowed =
                form instanceof ListForm<?> list ? List.of(list.item().schema(definitions), value) : List.of(value);
        return JsonText.object("description", "Alias: the same as " + alias.spelledOut("…") + ".", "anyOf", allowed);
    }

    private static Form<?> formOf(Shape<?> shape, String name) {
        return shape.keys().stream()
                .filter(key -> key.name().equals(name))
                .findFirst()
                .orElseThrow()
                .form();
    }

    /** Returns one schema for each spelling of a key, which requires that spelling. */
    private static List<Object> spellings(Shape<?> shape, Key<?, ?> key) {
        List<Object> spellings = new ArrayList<>(List.of(JsonText.object("required", List.of(key.name()))));
        for (Alias alias : shape.aliases()) {
            if (alias.key().equals(key.name()) && alias.inner() == null) {
                spellings.add(JsonText.object("required", List.of(alias.name())));
            }
        }
        return spellings;
    }

    private static String documentation(Key<?, ?> key) {
        String initial = key.defaultDescription().isEmpty() ? key.defaultValue() : key.defaultDescription();
        String left = initial == null ? "" : " Default: " + initial + ".";
        String examples = key.examples().stream().distinct().collect(Collectors.joining(", or "));
        return key.description() + left + " For example: " + examples;
    }

    private static Map<String, Object> schema(Shape<?> shape, Shape.Exclusion exclusion) {
        List<Object> one = new ArrayList<>();
        List<Object> none = new ArrayList<>();
        for (Key<?, ?> key : exclusion.keys()) {
            // Beside the key that it leads to, a conditional alias is a part of that key.
            List<Object> absorbing = exclusion.keys().stream()
                    .filter(other -> shape.aliases().stream()
                            .anyMatch(alias -> alias.name().equals(key.name())
                                    && alias.key().equals(other.name())))
                    .flatMap(other -> spellings(shape, other).stream())
                    .toList();
            one.addAll(
                    absorbing.isEmpty()
                            ? spellings(shape, key)
                            : List.of(JsonText.object(
                                    "required", List.of(key.name()), "not", JsonText.object("anyOf", absorbing))));
            none.addAll(spellings(shape, key));
        }
        if (!exclusion.exactlyOne()) {
            one.add(JsonText.object("not", JsonText.object("anyOf", none)));
        }
        return JsonText.object("oneOf", one);
    }
}
