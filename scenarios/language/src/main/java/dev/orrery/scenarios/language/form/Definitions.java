package dev.orrery.scenarios.language.form;

import dev.orrery.reports.document.JsonText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The shared parts of a JSON Schema, each defined once and referenced by name. */
public final class Definitions {
    private final Map<String, Object> all = new LinkedHashMap<>();

    /** Returns a reference to the part of that name, which is created on first use. */
    public Map<String, Object> reference(String name, Supplier<Map<String, Object>> make) {
        if (!all.containsKey(name)) {
            // The placeholder allows a part to refer to itself.
            all.put(name, Map.of());
            all.put(name, make.get());
        }
        return JsonText.object("$ref", "#/definitions/" + name);
    }

    /** Returns all parts by name. */
    public Map<String, Object> all() {
        return new LinkedHashMap<>(all);
    }
}
