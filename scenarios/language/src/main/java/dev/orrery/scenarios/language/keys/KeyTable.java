package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Shape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The mappings of the table of keys. */
final class KeyTable {
    private KeyTable() {}

    /** Returns all mappings, each once, a mapping before those nested in it. */
    static List<Shape<?>> shapes() {
        Map<String, Shape<?>> shapes = new LinkedHashMap<>();
        collect(ScenarioKeys.SHAPE, shapes);
        return new ArrayList<>(shapes.values());
    }

    /** Returns the mappings that only the other {@linkplain ScenarioKind kinds} of scenarios have. */
    static List<Shape<?>> shapesOfKinds() {
        Map<String, Shape<?>> shapes = new LinkedHashMap<>();
        Catalog.onClassPath().kinds().forEach(kind -> collect(kind.shape(), shapes));
        shapes().forEach(shared -> shapes.remove(shared.name()));
        return new ArrayList<>(shapes.values());
    }

    /** Returns all keys of a mapping, including the one that stands for all others. */
    static List<Key<?, ?>> keys(Shape<?> shape) {
        List<Key<?, ?>> keys = new ArrayList<>(shape.keys());
        shape.otherKeys().ifPresent(keys::add);
        return keys;
    }

    private static void collect(Shape<?> shape, Map<String, Shape<?>> found) {
        if (found.putIfAbsent(shape.name(), shape) == null) {
            for (Key<?, ?> key : keys(shape)) {
                key.form().shapes().forEach(inner -> collect(inner, found));
            }
        }
    }
}
