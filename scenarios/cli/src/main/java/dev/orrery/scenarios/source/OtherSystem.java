package dev.orrery.scenarios.source;

import dev.orrery.scenarios.language.ShortForms;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.keys.Profile;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes the system of a scenario, by replacing {@code system.name} or {@code system.like} in its text. The scenario's own name is extended by the
 * system, so that runs on different systems have different folders. The rest of the text stays the same; whatever the other
 * system does not support is reported as an error at its place.
 */
final class OtherSystem {
    private static final String NAME = "name";
    private static final String LIKE = "like";

    private OtherSystem() {}

    /** A new text for a place in the scenario. */
    private record Replacement(YamlNode.Scalar place, String text) {}

    /** Returns the text for another system; unchanged if the scenario is for that system, or not valid YAML. */
    static String replace(String system, String text) {
        List<Replacement> replacements = new ArrayList<>();
        if (root(text) instanceof YamlNode.Mapping root
                && root.find("system") instanceof YamlNode.Mapping described
                && !system.equals(own(described))) {
            for (YamlNode.Entry entry : described.entries()) {
                // Another system has its own defaults, not those of the product.
                if (List.of(NAME, LIKE).contains(entry.key().text()) && entry.value() instanceof YamlNode.Scalar own) {
                    // A short form has no key in the text.
                    if (entry.key().line() != own.line() || entry.key().column() != own.column()) {
                        replacements.add(new Replacement(entry.key(), NAME));
                    }
                    replacements.add(new Replacement(own, system));
                }
            }
            if (root.find(NAME) instanceof YamlNode.Scalar place) {
                replacements.add(new Replacement(place, place.text() + "-on-" + system));
            }
        }
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        replacements.stream()
                // From right to left, so that the columns of the others remain valid.
                .sorted((a, b) -> Integer.compare(b.place().column(), a.place().column()))
                .forEach(each -> replace(lines, each));
        return String.join("\n", lines);
    }

    /** Returns the name of a scenario's system; null if it has none. */
    private static @Nullable String own(YamlNode.Mapping system) {
        if (system.find(NAME) instanceof YamlNode.Scalar name) {
            return name.text();
        }
        return system.find(LIKE) instanceof YamlNode.Scalar product
                ? Profile.system(product.text()).orElse(null)
                : null;
    }

    private static @Nullable YamlNode root(String text) {
        try {
            return ShortForms.expand(YamlReader.parse(text));
        } catch (IllegalArgumentException reportedLater) {
            return null;
        }
    }

    private static void replace(List<String> lines, Replacement replacement) {
        YamlNode.Scalar place = replacement.place();
        String line = lines.get(place.line() - 1);
        int from = line.offsetByCodePoints(0, place.column() - 1);
        int to = line.offsetByCodePoints(from, place.length());
        lines.set(place.line() - 1, line.substring(0, from) + replacement.text() + line.substring(to));
    }
}
