package dev.orrery.scenarios.language;

import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import java.util.List;

/** The short forms that are expanded early, because overrides and profiles add keys to them, such as {@code system: redlock}. */
public final class ShortForms {
    private ShortForms() {}

    /** Returns a scenario's tree with mappings for a system name, a workload name, a heal time and a key count. */
    public static YamlNode expand(YamlNode root) {
        return expand("", root);
    }

    private static YamlNode expand(String path, YamlNode node) {
        if (node instanceof Mapping mapping && (path.isEmpty() || path.equals(".workload"))) {
            List<Entry> entries = mapping.entries().stream()
                    .map(entry -> new Entry(
                            entry.key(), expand(path + "." + entry.key().text(), entry.value())))
                    .toList();
            return new Mapping(entries, node.line(), node.column(), node.length());
        }
        if (!(node instanceof Scalar word) || word.text().isEmpty()) {
            return node;
        }
        return switch (path) {
            case ".system" -> under(isProduct(word.text()) ? "like" : "name", word);
            case ".heal" -> under("at", word);
            case ".workload" -> under("name", word);
            case ".workload.keys" -> word.text().matches("[0-9]+") ? under("count", word) : word;
            default -> word;
        };
    }

    private static boolean isProduct(String name) {
        return YamlReader.resource(ShortForms.class, "keys/products.yaml").contains("\n" + name + ":");
    }

    /** Returns a mapping with one entry, at the position of its value. */
    public static Mapping under(String key, YamlNode value) {
        Scalar name = new Scalar(key, true, value.line(), value.column(), value.length());
        return new Mapping(List.of(new Entry(name, value)), value.line(), value.column(), value.length());
    }
}
