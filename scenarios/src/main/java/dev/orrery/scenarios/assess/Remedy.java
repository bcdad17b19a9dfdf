package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.config.ProductConfiguration;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlReader;
import java.util.List;
import java.util.stream.Stream;

/**
 * A change of a cluster that may help in a situation.
 *
 * @param setting the change as the product's own configuration writes it; empty if it is not a setting of a product
 * @param values the change of the scenario, as for {@code --set}
 */
public record Remedy(String setting, List<String> values) {
    private static final String FILE = "settings.yaml";
    private static final String SEPARATOR = " " + Overrides.OPTION + " ";

    /** Keeps a copy of the list. */
    public Remedy {
        values = List.copyOf(values);
    }

    /**
     * Returns the changes to try. A product gets its own settings in place of options of the simulated system, many of which it does not have.
     *
     * @param product the name of the product's profile; empty if the cluster has none
     */
    public static List<Remedy> in(Situation situation, String product) {
        Mapping settings = (Mapping) YamlReader.parse(YamlReader.resource(Remedy.class, FILE));
        Stream<Remedy> general = situation.helps().stream()
                .filter(value -> product.isEmpty() || !value.startsWith("system."))
                .map(value -> new Remedy("", List.of(value.split(SEPARATOR, -1))));
        return Stream.concat(
                        Situation.texts(settings.find(product)).stream().map(setting -> of(product, setting)), general)
                .toList();
    }

    private static Remedy of(String product, String setting) {
        return new Remedy(setting, ProductConfiguration.valuesOf(product, setting.replace(", ", "\n")));
    }

    /** Returns the values as they follow the first {@code --set} of a command. */
    public String set() {
        return String.join(SEPARATOR, values);
    }

    /** Returns the change as its user would write it. */
    public String words() {
        return setting.isEmpty() ? Overrides.OPTION + " " + set() : setting;
    }
}
