package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.sim.time.DurationRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The one value in which all variants differ, if it is a number or a duration.
 *
 * @param key the key of the value, such as {@code system.nodes}
 * @param unit the unit of the numbers, such as {@code  (ms)}; may be empty
 * @param numbers the number of each variant that has one. A range counts with its start, which is what a single election timeout specifies
 */
record VariedValue(String key, String unit, Map<Variant, Double> numbers) {
    private static final Pattern NUMBER = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)(%|/s|x)?");
    private static final String RANGE = "..";
    private static final double NANOS_PER_MS = 1e6;
    private static final String SYSTEM_OPTIONS = "system.options.";

    /** Returns the value; empty if the variants differ in something else, or fewer than two of them have a number. */
    static Optional<VariedValue> of(List<Variant> variants) {
        String key = commonKey(variants);
        if (key.isEmpty()) {
            return Optional.empty();
        }
        Map<Variant, Double> numbers = new LinkedHashMap<>();
        String unit = "";
        for (Variant variant : variants) {
            String text = variant.name().startsWith(key + "=")
                    ? variant.name().substring(key.length() + 1)
                    : valueIn(variant.subject().scenario(), key);
            Matcher number = NUMBER.matcher(text);
            Optional<Double> duration = milliseconds(text);
            if (number.matches()) {
                numbers.put(variant, Double.valueOf(number.group(1)));
            } else if (duration.isPresent()) {
                numbers.put(variant, duration.get());
                unit = text.contains(RANGE) ? " (ms, start of the range)" : unit.isEmpty() ? " (ms)" : unit;
            }
        }
        return numbers.size() < 2 ? Optional.empty() : Optional.of(new VariedValue(key, unit, numbers));
    }

    /** Returns a short name for a variant. If all variants set one key, the baseline is named by its own value. */
    static String label(Variant variant, List<Variant> variants) {
        String key = commonKey(variants);
        String value = key.isEmpty() || !key(variant).isEmpty()
                ? ""
                : valueIn(variant.subject().scenario(), key);
        return shortened(value.isEmpty() ? variant.name() : Overrides.shown(key + "=" + value))
                .replace(", ", " ");
    }

    private static String shortened(String keys) {
        return keys.replace(SYSTEM_OPTIONS, "").replaceAll("system\\.(nodes|servers)\\.zones(?==|$)", "zones");
    }

    /** Returns, by heading, the columns that tell variants apart: their files or systems if these differ, and each key that is varied. */
    static Map<String, Function<Variant, String>> columns(List<Variant> variants) {
        Map<String, Function<Variant, String>> columns = new LinkedHashMap<>();
        if (variants.stream().map(VariedValue::origin).distinct().count() > 1) {
            columns.put("variant", VariedValue::origin);
        }
        variants.stream()
                .flatMap(variant -> settings(variant).keySet().stream())
                .distinct()
                .filter(key -> variants.stream()
                                .map(variant ->
                                        Optional.ofNullable(settings(variant).get(key)))
                                .distinct()
                                .count()
                        > 1)
                .forEach(key -> columns.put(shortened(key), variant -> shownValue(variant, key)));
        return columns;
    }

    /** Returns a variant's name without the values that it sets. */
    private static String origin(Variant variant) {
        String name = variant.name().equals(Variant.UNCHANGED) ? "" : variant.name();
        for (String setting : variant.subject().overrides().shown()) {
            name = name.replace(", " + setting, "").replace(setting, "");
        }
        return name;
    }

    private static Map<String, String> settings(Variant variant) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String setting : variant.subject().overrides().shown()) {
            int equals = setting.indexOf('=');
            settings.put(setting.substring(0, equals), setting.substring(equals + 1));
        }
        return settings;
    }

    private static String shownValue(Variant variant, String key) {
        String set = settings(variant).get(key);
        if (set != null) {
            return set;
        }
        String own = valueIn(variant.subject().scenario(), key);
        return own.isEmpty()
                ? Variant.UNCHANGED
                : Overrides.shown(key + "=" + own).substring(key.length() + 1);
    }

    private static String commonKey(List<Variant> variants) {
        return variants.stream()
                .skip(1)
                .map(VariedValue::key)
                .reduce((one, other) -> one.equals(other) ? one : "")
                .orElse("");
    }

    /** Returns the only key that a variant sets; empty if it sets none or several. */
    private static String key(Variant variant) {
        int equals = variant.name().indexOf('=');
        return equals < 0 || variant.name().contains(", ") ? "" : variant.name().substring(0, equals);
    }

    /** Returns the value that a scenario has for a key, perhaps by default; empty if it is not known. */
    private static String valueIn(Scenario scenario, String key) {
        if (key.startsWith(SYSTEM_OPTIONS)) {
            return scenario.system().options().texts().getOrDefault(key.substring(SYSTEM_OPTIONS.length()), "");
        }
        if (key.matches("system\\.(servers|nodes)(\\.count)?")) {
            return Integer.toString(scenario.system().serverCount());
        }
        YamlNode node = YamlReader.parse(ScenarioWriter.write(scenario)).at(key.split("\\.", -1));
        return node instanceof YamlNode.Scalar scalar ? scalar.text() : "";
    }

    private static Optional<Double> milliseconds(String text) {
        try {
            return Optional.of(DurationRange.parse(text).min() / NANOS_PER_MS);
        } catch (IllegalArgumentException other) {
            return Optional.empty();
        }
    }
}
