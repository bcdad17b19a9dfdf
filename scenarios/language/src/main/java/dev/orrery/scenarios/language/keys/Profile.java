package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.ShortForms;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Vocabulary;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A kind of profile. A profile is a part of a scenario with documented or measured figures, which fills in what a scenario does not say. Each kind is
 * a file in the resources of this package, whose comments name the sources.
 */
public enum Profile {
    /** Products with their defaults, for {@code system: {like: etcd-3.5}}. */
    PRODUCT("products.yaml", "system: {like: %s}"),

    /** Networks with their machines, for {@code profile: aws-three-zones}. */
    PLACE("places.yaml", "profile: %s"),

    /** Disks, for {@code profile: {name: lan, disk: hdd}}. */
    DISK("disks.yaml", "profile: {name: lan, disk: %s}");

    /** The key with the description, which is no part of a scenario. */
    static final String ABOUT = "about";

    private static final Pattern SHORT_SYSTEM = Pattern.compile("system\\W?: +[^\\s{]");

    private final String example;
    private final String file;

    @SuppressWarnings("ImmutableEnumChecker") // It is set once, and never changed.
    private volatile @Nullable Map<String, Mapping> parsed;

    Profile(String file, String example) {
        this.example = example;
        this.file = file;
    }

    private String text() {
        return TextFile.resource(Profile.class, file);
    }

    /** Returns the profiles by name. The file is parsed at the first call, since most scenarios take none. */
    private Map<String, Mapping> parts() {
        Map<String, Mapping> parts = parsed;
        if (parts == null) {
            parts = new LinkedHashMap<>();
            for (Entry entry : ((Mapping) YamlReader.parse(text())).entries()) {
                parts.put(entry.key().text(), (Mapping) entry.value());
            }
            parsed = parts;
        }
        return parts;
    }

    /** Returns the profile with a name; null if there is none. */
    @Nullable
    Mapping find(String name) {
        return parts().get(name);
    }

    /** Returns the names with their descriptions. */
    public Map<String, String> descriptions() {
        Map<String, String> descriptions = new LinkedHashMap<>();
        parts().forEach((name, part) ->
                descriptions.put(name, ((Scalar) Objects.requireNonNull(part.find(ABOUT))).text()));
        return descriptions;
    }

    /** Returns the names of the profiles of this kind, given the word that errors use for one of them. */
    Vocabulary vocabulary(String what) {
        return new Vocabulary(
                what,
                ProblemCode.UNKNOWN_PROFILE,
                scope -> Optional.of(descriptions().keySet()),
                () -> Choice.oneOf(descriptions()));
    }

    /** Returns the name of the system that stands for a product; empty if the product is unknown. */
    public static Optional<String> system(String product) {
        return Optional.ofNullable(PRODUCT.find(product))
                .map(part -> part.at("system", "name") instanceof Scalar name ? name.text() : null);
    }

    /** Returns the key of a scenario that takes a profile. */
    public String example(String name) {
        return String.format(Locale.ROOT, example, name);
    }

    /** Returns the names of the profiles that the text of a scenario takes. */
    public static List<String> namedIn(String scenario) {
        if (!scenario.contains(SystemKeys.LIKE.name())
                && !SHORT_SYSTEM.matcher(scenario).find()
                && !scenario.contains(ScenarioKeys.PROFILE.name())) {
            return List.of();
        }
        Mapping root = (Mapping) ShortForms.expand(YamlReader.parse(scenario));
        Stream<@Nullable YamlNode> product = Stream.of(root.at("system", SystemKeys.LIKE.name()));
        Stream<@Nullable YamlNode> place = root.find(ScenarioKeys.PROFILE.name()) instanceof Mapping parts
                ? parts.entries().stream().map(Entry::value)
                : Stream.of(root.find(ScenarioKeys.PROFILE.name()));
        return Stream.concat(product, place)
                .flatMap(name -> name instanceof Scalar text ? Stream.of(text.text()) : Stream.empty())
                .toList();
    }

    /** Returns the product that the text of a scenario names, or a value that is set in it; empty if there is none. */
    public static String product(String scenario, Overrides overrides) {
        String product = namedIn(scenario).stream()
                .filter(PRODUCT.parts()::containsKey)
                .findFirst()
                .orElse("");
        for (String argument : overrides.arguments()) {
            String value = argument.substring(argument.indexOf('=') + 1);
            if (argument.matches("system(\\.like|\\.name)?=.*")) {
                product = PRODUCT.parts().keySet().stream()
                        .filter(value::contains)
                        .findFirst()
                        .orElse("");
            }
        }
        return product;
    }

    /** Returns a profile as it stands in its file, with the sources of its figures; empty if none has this name. */
    public static Optional<String> explain(String name) {
        return Arrays.stream(values())
                .filter(kind -> kind.parts().containsKey(name))
                .findFirst()
                .map(kind -> kind.section(name));
    }

    private String section(String name) {
        List<String> lines = text().lines().toList();
        int first = lines.indexOf(name + ":");
        int end = first + 1;
        while (end < lines.size() && lines.get(end).startsWith(" ")) {
            end++;
        }
        return String.join("\n", lines.subList(first, end)) + "\n";
    }
}
