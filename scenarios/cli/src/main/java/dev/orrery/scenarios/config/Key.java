package dev.orrery.scenarios.config;

import dev.orrery.scenarios.language.YamlNode.Mapping;
import dev.orrery.scenarios.language.YamlNode.Scalar;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A setting that Orrery simulates.
 *
 * @param definition its entry under {@code keys} in {@code configurations.yaml}
 */
record Key(String name, Mapping definition) {
    private static final long MAX_INTEGER = 999_999_999_999L;

    /** Returns the name and its aliases. */
    List<String> names() {
        return Stream.concat(Stream.of(name), definition.texts("also").stream()).toList();
    }

    /** Returns whether the key is a number of servers, which any product's file may have. */
    boolean isCount() {
        return name.equals(Product.MEMBERS) || name.matches("sentinels|replicaCount|slaveCount");
    }

    Optional<String> fallback() {
        return field("default");
    }

    /** Returns the minimum to which the product raises a value, if the value is below it. */
    Optional<String> raised(Setting setting) {
        return field("floor")
                .filter(floor -> isInteger(setting.word()) && Long.parseLong(setting.word()) < Long.parseLong(floor));
    }

    /** Returns the value for rules, with a duration in nanoseconds; empty if the setting has an invalid value. */
    Optional<String> parse(Setting setting) {
        String word = setting.word();
        if (definition.find("means") instanceof Mapping means && means.find(word) instanceof Scalar meant) {
            return Optional.of(meant.text());
        }
        if (!definition.texts("words").isEmpty()) {
            return definition.texts("words").stream()
                    .filter(word::equalsIgnoreCase)
                    .findFirst();
        }
        if (field("duration").isPresent()) {
            return duration(word).filter(nanos -> Long.parseLong(nanos) >= min());
        }
        return raised(setting)
                .or(() -> Optional.of(word)
                        .filter(Key::isInteger)
                        .map(Long::parseLong)
                        .filter(number -> number >= min() && number <= max())
                        .map(String::valueOf));
    }

    /** Describes the valid values. */
    String expected() {
        if (!definition.texts("words").isEmpty()) {
            return "one of " + String.join(", ", definition.texts("words"));
        }
        if (field("duration").isPresent()) {
            return name.equals("save") ? "pairs of seconds and changes" : "a positive duration with a unit, such as 2s";
        }
        return "an integer " + (max() == MAX_INTEGER ? "of at least " + min() : "from " + min() + " to " + max())
                + ", without a unit";
    }

    private static Optional<String> duration(String word) {
        try {
            boolean isDays = word.matches("[0-9]{1,4}d");
            return Optional.of(
                    String.valueOf(isDays ? 24 * Durations.parse(word.replace('d', 'h')) : Durations.parse(word)));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    /** Returns whether a word is a decimal integer. Some products read a leading zero as octal. */
    private static boolean isInteger(String word) {
        return word.matches("0|-?[1-9][0-9]{0,11}");
    }

    private long min() {
        return field("min").map(Long::parseLong).orElse(1L);
    }

    private long max() {
        return field("max").map(Long::parseLong).orElse(MAX_INTEGER);
    }

    private Optional<String> field(String field) {
        return definition.find(field) instanceof Scalar value ? Optional.of(value.text()) : Optional.empty();
    }
}
