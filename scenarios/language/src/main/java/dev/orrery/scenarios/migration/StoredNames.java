package dev.orrery.scenarios.migration;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The names of checks and chart labels that format 1 spelled differently. */
final class StoredNames {
    private static final Map<String, String> CHECKS = Map.of(
            "copies-last", "replicas-durable",
            "closed-lasts", "closed-data-durable",
            "fsynced-lasts", "fsynced-data-durable",
            "joint-ends", "joint-consensus-completes");
    private static final Map<String, String> CHART_LABELS =
            Map.of("copies of keys", "key replicas", "too few copies", "too few replicas", "no copy", "no replica");

    /** The fields whose values can be such names. */
    private static final Set<String> NAMES = Set.of("name", "check", "expect", "switchedOff", "unit");

    private static final Set<String> KEYED_BY_CHECK = Set.of("exercise", "notExercised");

    private StoredNames() {}

    static String check(String name) {
        return CHECKS.getOrDefault(name, name);
    }

    /** Returns a copy of a document with the current names, whose objects can all be changed. */
    static Map<Object, @Nullable Object> renamed(Map<?, ?> document) {
        return object("", document);
    }

    private static Map<Object, @Nullable Object> object(String field, Map<?, ?> object) {
        Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
        object.forEach((key, value) ->
                copy.put(KEYED_BY_CHECK.contains(field) ? check(key.toString()) : key, value(key.toString(), value)));
        return copy;
    }

    private static @Nullable Object value(String field, @Nullable Object value) {
        return switch (value) {
            case Map<?, ?> object -> object(field, object);
            case List<?> items -> items.stream().map(item -> value(field, item)).toList();
            case String name when NAMES.contains(field) -> check(CHART_LABELS.getOrDefault(name, name));
            case null, default -> value;
        };
    }
}
