package dev.orrery.scenarios.migration;

import dev.orrery.reports.document.JsonReader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A JSON object that is converted in place. A field of the wrong type counts as empty here, and the reader then reports it. */
record StoredObject(Map<Object, @Nullable Object> fields) {
    boolean has(String name) {
        return fields.get(name) != null;
    }

    String text(String name) {
        return fields.get(name) instanceof String text ? text : "";
    }

    long number(String name) {
        return fields.get(name) instanceof Long number ? number : 0;
    }

    List<?> list(String name) {
        return fields.get(name) instanceof List<?> items ? items : List.of();
    }

    /** Returns the objects in a value: the value itself, or the items of a list. */
    @SuppressWarnings("unchecked") // The migration has created every map.
    static Stream<StoredObject> of(@Nullable Object value) {
        return (value instanceof List<?> items ? items.stream() : Stream.ofNullable(value))
                .filter(Map.class::isInstance)
                .map(map -> new StoredObject((Map<Object, @Nullable Object>) map));
    }

    /** Returns the objects at a path such as {@code zones.outages}, which may lead through lists. */
    List<StoredObject> all(String path) {
        Stream<StoredObject> objects = Stream.of(this);
        for (String name : path.split("\\.", -1)) {
            objects = objects.flatMap(object -> of(object.fields.get(name)));
        }
        return objects.toList();
    }

    /** Adds the fields of a JSON object that this object lacks. */
    void fill(String json) {
        StoredNames.renamed((Map<?, ?>) Objects.requireNonNull(JsonReader.read(json)))
                .forEach(fields::putIfAbsent);
    }

    /** Adds such fields to each object at a path. */
    void fill(String path, String json) {
        all(path).forEach(object -> object.fill(json));
    }

    /** Replaces the suffix of a string by a field that says whether it was there. */
    void suffixToFlag(String name, String suffix, String flag) {
        String text = text(name);
        fields.put(flag, text.endsWith(suffix));
        if (text.endsWith(suffix)) {
            fields.put(name, text.substring(0, text.length() - suffix.length()));
        }
    }
}
