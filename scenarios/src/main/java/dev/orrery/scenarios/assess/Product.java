package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.keys.Profile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The knowledge that an assessment has about a product's profile.
 *
 * @param name the profile's name; empty if the cluster is not like a product
 * @param settings the settings to try, in the product's own syntax
 * @param validated the situations in which the profile agrees with the real product
 * @param cannotSay the situations whose result depends on behaviour that the profile omits, each with the reason
 */
public record Product(String name, List<String> settings, List<String> validated, Map<String, String> cannotSay) {
    /** The key of {@link #cannotSay} for all situations with extra load. */
    static final String LOAD = "load";

    /**
     * Returns what is known about a profile.
     *
     * @param hasOwnCpu whether the scenario specifies the CPU time of requests
     */
    public static Product of(String name, boolean hasOwnCpu) {
        Mapping all = (Mapping) YamlReader.parse(YamlReader.resource(Product.class, "settings.yaml"));
        if (!(all.find(name) instanceof Mapping known)) {
            return new Product(name, List.of(), List.of(), Map.of());
        }
        Map<String, String> cannotSay = new LinkedHashMap<>();
        if (known.find("cannot-say") instanceof Mapping reasons) {
            reasons.entries().forEach(entry -> cannotSay.put(entry.key().text(), ((Scalar) entry.value()).text()));
        }
        if (hasOwnCpu) {
            cannotSay.remove(LOAD);
        }
        return new Product(
                name, Situation.texts(known.find("settings")), Situation.texts(known.find("validated")), cannotSay);
    }

    /** Returns the sentence of the profile's description that lists what it does not simulate; empty if there is no profile. */
    public String omissions() {
        String about = Profile.PRODUCT.descriptions().getOrDefault(name, "");
        return about.isEmpty() ? "" : about.substring(about.lastIndexOf(". ") + 2);
    }
}
