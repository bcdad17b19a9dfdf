package dev.orrery.scenarios.assess;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.keys.Profile;
import dev.orrery.sim.time.Durations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The knowledge that an assessment has about a product's profile.
 *
 * @param name the profile's name; empty if the cluster is not like a product
 * @param settings the settings to try, in the product's own syntax
 * @param validated the situations in which the profile agrees with the real product
 * @param cannotSay the situations whose result depends on behaviour that the profile omits, each with the reason
 * @param minTimeouts the situations in which the profile is accurate only from some failover timeout on, each with that timeout in nanoseconds
 * @param assumption a sentence about what the profile assumes; may be empty
 */
public record Product(
        String name,
        List<String> settings,
        List<String> validated,
        Map<String, String> cannotSay,
        Map<String, Long> minTimeouts,
        String assumption) {
    /** The key of {@link #cannotSay} for all situations with extra load. */
    static final String LOAD = "load";

    /**
     * Returns what is known about a profile.
     *
     * @param hasOwnCpu whether the scenario specifies the CPU time of requests
     */
    public static Product of(String name, boolean hasOwnCpu) {
        Mapping all = (Mapping) YamlReader.parse(TextFile.resource(Product.class, "settings.yaml"));
        if (!(all.find(name) instanceof Mapping known)) {
            return new Product(name, List.of(), List.of(), Map.of(), Map.of(), "");
        }
        Map<String, String> cannotSay = byFailureMode(known, "cannot-say", reason -> reason);
        if (hasOwnCpu) {
            cannotSay.remove(LOAD);
        }

        return new Product(
                name,
                known.texts("settings"),
                known.texts("validated"),
                cannotSay,
                byFailureMode(known, "min-timeout", Durations::parse),
                known.find("assumes") instanceof Scalar assumption ? assumption.text() : "");
    }

    /** Returns the reason why the profile cannot predict a situation with a failover timeout in nanoseconds, or null. */
    @Nullable
    String doubt(String situation, long timeout) {
        long min = minTimeouts.getOrDefault(situation, 0L);
        return timeout < min
                ? "with a failover timeout below " + Durations.format(min)
                        + ", a real restart can trigger a failover that loses writes, which the model misses; use --real"
                : cannotSay.get(situation);
    }

    /** Returns the sentence of the profile's description that lists what it does not simulate; empty if there is no profile. */
    public String omissions() {
        String about = Profile.PRODUCT.descriptions().getOrDefault(name, "");
        return about.isEmpty() ? "" : about.substring(about.lastIndexOf(". ") + 2);
    }

    private static <V> Map<String, V> byFailureMode(Mapping product, String key, Function<String, V> parser) {
        Map<String, V> values = new LinkedHashMap<>();
        if (product.find(key) instanceof Mapping modes) {
            modes.entries()
                    .forEach(mode -> values.put(mode.key().text(), parser.apply(((Scalar) mode.value()).text())));
        }
        return values;
    }
}
