package dev.orrery.scenarios.config;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.language.Suggestion;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlNode.Entry;
import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.scenarios.language.YamlReader;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A product in {@code configurations.yaml}, which decides what a setting's name means. */
final class Product {
    /** The key for the number of servers. */
    static final String MEMBERS = "members";

    /** The names of tools that run beside the servers. */
    private static final Pattern TOOLS = word(
            "exporter|metrics|ui|init|setup|client|cli|(ha)?proxy|operator|connect|registry|rest|manager|express|backup"
                    + "|commander|insight|admin|pgbouncer|producer|consumer|topics?|user|bridge|mirror|rebalance|template|arbiter|sidecar|app");

    /** The length below which a key's name, such as {@code ttl}, also occurs with other meanings. */
    private static final int DISTINCTIVE = 8;

    static final List<Product> ALL = ((Mapping)
                    YamlReader.parse(TextFile.resource(Product.class, "configurations.yaml")))
            .entries().stream()
                    .map(entry -> new Product(entry.key().text(), (Mapping) entry.value()))
                    .toList();

    private final String name;
    private final Mapping definition;
    private final Pattern names;
    private final Pattern sections;
    private final Pattern variables;
    private final List<Key> keys;

    private Product(String name, Mapping definition) {
        this.name = name;
        this.definition = definition;
        names = word(text("names"));
        sections = Pattern.compile(text("sections"));
        variables = Pattern.compile(text("variables"));
        keys = entries("keys").stream()
                .map(key -> new Key(key.key().text(), (Mapping) key.value()))
                .toList();
    }

    String name() {
        return name;
    }

    List<Key> keys() {
        return keys;
    }

    List<Entry> entries(String field) {
        return ((Mapping) Objects.requireNonNull(definition.find(field))).entries();
    }

    Optional<YamlNode> warnings() {
        return Optional.ofNullable(definition.find("warnings"));
    }

    /** Returns whether the name of an image, a service or a resource means this product's server. */
    boolean isServer(String text) {
        String words = text.replaceAll("(?<=[a-z])(?=[A-Z])", " ");
        return names.matcher(text + " " + words).find() && !TOOLS.matcher(words).find();
    }

    /** Returns whether a name means another product. */
    boolean isOther(String text) {
        return !names.matcher(text).find()
                && ALL.stream().anyMatch(other -> other.names.matcher(text).find());
    }

    /** Returns the key that a setting sets. */
    Optional<Key> key(Setting setting) {
        return keys.stream()
                .filter(key -> key.names().stream().anyMatch(each -> sets(setting, each)))
                .findFirst();
    }

    /** Returns the name of a setting that matters but is not simulated, unless its value is harmless. */
    Optional<String> notSimulated(Setting setting) {
        return entries("not-simulated").stream()
                .filter(entry -> sets(setting, entry.key().text()))
                .filter(entry -> !setting.word().matches("\"\"|" + ((Scalar) entry.value()).text()))
                .map(entry -> entry.key().text())
                .findFirst();
    }

    /** Returns the entries under {@code voids}. */
    List<Entry> voids() {
        return definition.find("voids") == null ? List.of() : entries("voids");
    }

    /** Returns whether a setting has a name, at a path or in a variable where the product reads it. */
    boolean sets(Setting setting, String key) {
        if (setting.isVariable()) {
            Matcher prefix = variables.matcher(setting.name());
            return prefix.lookingAt()
                    && plain(setting.name().substring(prefix.end())).equals(plain(key));
        }
        String path = setting.path();
        return path.endsWith(key)
                && sections.matcher(path.substring(0, path.length() - key.length()))
                        .matches();
    }

    /** Returns the key that a setting mentions without setting it, because of its path, spelling or syntax. */
    Optional<Key> mentioned(Setting setting) {
        String name = setting.path();
        String last = plain(name.substring(name.lastIndexOf('.') + 1));
        return keys.stream()
                .filter(key -> !key.isCount()
                        && !key.name().endsWith(".enabled")
                        && key.name().length() >= DISTINCTIVE)
                .filter(key -> Suggestion.distance(last, plain(key.name())) <= 1
                        || name.endsWith("." + key.name())
                        || plain(name).equals(plain(key.name()))
                        || (setting.isVariable()
                                && last.endsWith(plain(key.name()))
                                && !variables.matcher(name).lookingAt())
                        || (setting.value().contains(key.name())
                                && Pattern.compile("(?<!\\w)" + Pattern.quote(key.name()) + "(?![\\w.-])")
                                        .matcher(setting.value())
                                        .find()))
                .findFirst();
    }

    /** Returns whether an embedded text is worth parsing. */
    boolean mayBeIn(String text) {
        String plain = plain(text);
        return text.matches("(?s).*[\\s=:].*")
                && Stream.of(
                                keys.stream().flatMap(key -> key.names().stream()),
                                entries("not-simulated").stream()
                                        .map(entry -> entry.key().text().replace("postgresql.parameters.", "")),
                                Stream.of("sentinel", "server", "initial-cluster"))
                        .flatMap(each -> each)
                        .anyMatch(key -> plain.contains(plain(key)));
    }

    private String text(String field) {
        return text(definition, field);
    }

    static String text(Mapping definition, String field) {
        return ((Scalar) Objects.requireNonNull(definition.find(field))).text();
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "").replace(".", "");
    }

    private static Pattern word(String alternatives) {
        return Pattern.compile("(?i)(?<![a-z])(" + alternatives + ")(?![a-z])");
    }
}
