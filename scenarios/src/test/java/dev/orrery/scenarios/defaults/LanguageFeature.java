package dev.orrery.scenarios.defaults;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.KeyEffects;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A key, fault, option or metric, taken from the tables that define the scenario language.
 *
 * @param systems the systems on which to try it
 * @param fragments YAML documents that use it, which can be merged into a scenario
 */
public record LanguageFeature(String name, List<SystemProvider> systems, List<String> fragments) {
    /** The keys of all mappings, which include the faults. */
    static final List<LanguageFeature> KEYS = KeyEffects.fragments().entrySet().stream()
            .map(key -> new LanguageFeature(key.getKey(), BuiltInSystems.all(), key.getValue()))
            .toList();

    static final List<LanguageFeature> THRESHOLDS =
            MetricKind.LIMITED.stream().map(LanguageFeature::threshold).toList();

    /** Every feature. */
    public static final List<LanguageFeature> ALL =
            Stream.of(KEYS, THRESHOLDS, options()).flatMap(List::stream).toList();

    private static LanguageFeature threshold(MetricKind measure) {
        String limit = measure == MetricKind.ANSWERED ? "> 95%" : measure.unit().example();
        String needs = measure == MetricKind.HIT_RATE ? "system: {options: {cache-size: 5}}\n" : "";
        return new LanguageFeature(
                "metric " + measure.word(),
                BuiltInSystems.all(),
                Stream.of("", ", from: 2s", ", until: 3s")
                        .map(part ->
                                needs + "thresholds: {%s: {limit: '%s'%s}}".formatted(measure.example(), limit, part))
                        .toList());
    }

    private static List<LanguageFeature> options() {
        List<LanguageFeature> options = new ArrayList<>();
        for (SystemProvider system : BuiltInSystems.all()) {
            system.options().forEach(option -> options.add(option("system", system.name(), option, List.of(system))));
        }
        for (WorkloadProvider workload : Catalog.onClassPath().workloads().values()) {
            List<SystemProvider> systems = BuiltInSystems.all().stream()
                    .filter(system -> BuiltInSystems.workloads(system).contains(workload.name()))
                    .toList();
            workload.options().forEach(option -> options.add(option("workload", workload.name(), option, systems)));
        }
        return options;
    }

    private static LanguageFeature option(String key, String owner, Option<?> option, List<SystemProvider> systems) {
        return new LanguageFeature(
                owner + " " + option.name(),
                systems,
                Stream.concat(option.variations().stream(), values(option, 0.3, 3.0))
                        .filter(value -> !value.equals(option.initial()))
                        .map(value -> "%s: {name: %s, options: {%s: %s}}".formatted(key, owner, option.name(), value))
                        .toList());
    }

    /** Returns values around the default, whether or not they are safe. The choices include the planted bugs. */
    static Stream<String> values(Option<?> option, Double... factors) {
        Option.Form form = option.form() instanceof Option.Form.Several several ? several.of() : option.form();
        if (form instanceof Option.Form.Flag) {
            return Stream.of("true", "false");
        } else if (form instanceof Option.Form.Choice choice) {
            return choice.words().stream();
        }
        Pattern number = Pattern.compile("\\d+");
        if (!number.matcher(option.initial()).find()) {
            return Stream.of("1", "2", "1s");
        }
        return Stream.of(factors)
                .map(factor -> number.matcher(option.initial())
                        .replaceAll(match ->
                                Long.toString(Math.max(1, Math.round(factor * Long.parseLong(match.group()))))));
    }

    @Override
    public String toString() {
        return name;
    }
}
