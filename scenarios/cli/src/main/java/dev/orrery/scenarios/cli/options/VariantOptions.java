package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.ThresholdOption;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.scenarios.source.ScenarioText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that make several variants of a scenario. */
public final class VariantOptions {
    /** The brackets inside which a comma does not separate values. */
    private static final String OPENING = "[{";

    private static final String CLOSING = "]}";
    private static final String QUOTES = "'\"";

    private static final String BASE = "--base";

    @Option(
            names = Overrides.OPTION,
            paramLabel = "KEY=VALUE[,VALUE]",
            description = "Override a scenario value, such as system.nodes=3. Each value creates a variant, and several"
                    + " --set options create every combination. Put a value that contains a comma in quotes"
                    + " or brackets. null removes the key.")
    private List<String> arguments = List.of();

    @Option(
            names = BASE,
            paramLabel = "KEY=VALUE",
            description = "Override a scenario value in all variants, such as duration=2m. Can be repeated.")
    private List<String> base = List.of();

    @Option(
            names = ScenarioArgument.SYSTEM,
            paramLabel = "NAME",
            split = ",",
            description = "Run the scenario on another system, or on several, separated by commas.")
    private List<String> systems = List.of();

    private List<String> thresholds = List.of();

    /** Parses a single variant. If the overrides are valid only as lists of values, the error gives the command that compares them. */
    public static ScenarioArgument single(String word, ScenarioText text, Overrides values) {
        VariantOptions options = new VariantOptions();
        options.arguments = values.arguments().stream()
                .filter(each -> split(each).size() > 1)
                .toList();
        options.base = values.arguments().stream()
                .filter(each -> split(each).size() == 1)
                .toList();
        Predicate<Overrides> isValid = each -> text.reading(each).scenario() != null;
        if (!options.isEmpty()
                && !isValid.test(values)
                && options.combinations(text).stream().allMatch(isValid)) {
            String[] words = Stream.concat(Stream.of("compare", word), options.words().stream())
                    .toArray(String[]::new);
            throw new UsageException("--set takes one value here. To compare several values, run"
                    + (values.isPrivate()
                            ? " `orrery compare` with the same options"
                            : ":\n  " + Reproduction.typed(words)));
        }
        return text.parse(null, values);
    }

    /** Sets the limits, as the command line writes them, that all variants get in addition to their own. */
    public void limit(List<String> options) {
        thresholds = options;
    }

    /** Returns the values for all variants of a scenario. */
    private Overrides common(ScenarioText text) {
        Overrides common = OverrideOption.values(base);
        if (thresholds.isEmpty()) {
            return common;
        }
        Scenario scenario = text.reading(common).scenario();
        return common.and(OverrideOption.values(limits(scenario == null ? List.of() : scenario.thresholds())));
    }

    private List<String> limits(List<Threshold> own) {
        try {
            return ThresholdOption.asYaml(thresholds, own).entrySet().stream()
                    .map(limit -> "thresholds." + limit.getKey() + "=" + limit.getValue())
                    .toList();
        } catch (IllegalArgumentException invalid) {
            throw new UsageException(invalid);
        }
    }

    /** Returns whether there is only one variant of a scenario. */
    public boolean isEmpty() {
        return arguments.isEmpty() && systems.isEmpty();
    }

    /** Returns the options as they were given. */
    public List<String> words() {
        List<String> words = new ArrayList<>();
        if (!systems.isEmpty()) {
            words.addAll(List.of(ScenarioArgument.SYSTEM, String.join(",", systems)));
        }
        base.forEach(argument -> words.addAll(List.of(BASE, argument)));
        thresholds.forEach(limit -> words.addAll(List.of("--threshold", limit)));
        arguments.forEach(argument -> words.addAll(List.of(Overrides.OPTION, argument)));
        return words;
    }

    /** Returns the name of a variant: its difference to the others. */
    public String name(ScenarioArgument variant) {
        List<String> parts = new ArrayList<>();
        if (!systems.isEmpty()) {
            parts.add(variant.subject().scenario().system().provider().name());
        }
        List<String> values = variant.subject().overrides().shown();
        parts.addAll(values.subList(base.size() + limits(List.of()).size(), values.size()));
        return String.join(", ", parts);
    }

    /** Returns the systems to compare; null stands for the scenario's own. */
    private List<@Nullable String> systems() {
        List<@Nullable String> all = new ArrayList<>();
        if (systems.size() < 2) {
            all.add(null);
        }
        all.addAll(systems);
        return all;
    }

    /**
     * Returns the variants of a scenario, the unchanged one first.
     *
     * @throws UsageException if an argument is not a key and a value
     */
    public List<ScenarioArgument> variants(ScenarioText text) {
        List<ScenarioArgument> variants = new ArrayList<>();
        for (String system : systems()) {
            for (Overrides overrides : combinations(text)) {
                variants.add(text.parse(system, overrides));
            }
        }
        return variants;
    }

    /** Returns all combinations of values, after one without any. Each begins with the values for all variants. */
    private List<Overrides> combinations(ScenarioText text) {
        Overrides common = common(text);
        List<Overrides> combinations = List.of(common);
        for (String argument : arguments) {
            int equals = argument.indexOf('=') + 1;
            List<Overrides> values = split(argument.substring(equals)).stream()
                    .map(value -> OverrideOption.values(List.of(argument.substring(0, equals) + value)))
                    .toList();
            combinations = combinations.stream()
                    .flatMap(earlier -> values.stream().map(earlier::and))
                    .toList();
        }
        return arguments.isEmpty()
                ? combinations
                : Stream.concat(Stream.of(common), combinations.stream()).toList();
    }

    /** Splits a text at its commas, except those in quotes or brackets. */
    static List<String> split(String text) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int quote = 0;
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote != 0) {
                quote = c == quote ? 0 : quote;
            } else if (QUOTES.indexOf(c) >= 0) {
                quote = c;
            } else if (OPENING.indexOf(c) >= 0) {
                depth++;
            } else if (CLOSING.indexOf(c) >= 0) {
                depth--;
            } else if (c == ',' && depth == 0) {
                parts.add(text.substring(from, i));
                from = i + 1;
            }
        }
        parts.add(text.substring(from));
        return parts;
    }
}
