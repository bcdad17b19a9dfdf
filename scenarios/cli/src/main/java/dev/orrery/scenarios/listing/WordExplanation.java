package dev.orrery.scenarios.listing;

import dev.orrery.algorithms.mutant.Mutant;
import dev.orrery.algorithms.mutant.MutantProvider;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.history.AnomalyName;
import dev.orrery.scenarios.history.HistoryChecker;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.Profile;
import dev.orrery.scenarios.language.keys.ScenarioReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;

/** The meaning of a word that the program prints, from the place that declares it. */
public final class WordExplanation {
    /** The kinds of items whose names, options, events and roles are explained as {@code orrery list} describes them. */
    private static final List<Listing> LISTINGS = List.of(
            Listing.SYSTEMS,
            Listing.WORKLOADS,
            Listing.STUDIES,
            Listing.MEASURES,
            Listing.MODELS,
            Listing.FORMATS,
            Listing.ALGORITHMS);

    /** The items of {@link #LISTINGS}, which are collected when the first word is explained. */
    private static final class Items {
        static final List<Map<String, Object>> ALL =
                LISTINGS.stream().flatMap(kind -> kind.all().stream()).toList();
    }

    /** The properties of items whose elements have a meaning of their own, with the words for one of them. */
    private static final Map<String, String> PARTS = parts();

    private WordExplanation() {}

    private static Map<String, String> parts() {
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("options", "An option of ");
        parts.put("events", "An event of ");
        parts.put("errors", "An error of ");
        parts.put("roles", "A node role in ");
        return parts;
    }

    /** Returns the explanations of a word, one for each of its meanings; none if it is unknown. */
    public static List<String> of(String word, int width) {
        Optional<ProblemCode> code = ProblemCode.of(word);
        if (code.isPresent()) {
            String text = code.get().id() + ": " + code.get().title() + "\n\n"
                    + code.get().explanation();
            return List.of(TextLayout.wrapAll(text, width));
        }
        List<String> explanations = new ArrayList<>();
        for (StandingCheck check : StandingCheck.values()) {
            if (check.text().equals(word)) {
                explanations.add(TextLayout.wrapAll(check.text() + ": " + check.description() + "\n", width));
            }
        }
        for (Catalog.Origin origin : Catalog.onClassPath().checks()) {
            if (origin.check().name().equals(word)) {
                explanations.add(TextLayout.wrapAll(check(origin), width));
            }
        }
        String level = HistoryChecker.levelsOfHistories().get(word);
        if (level != null) {
            explanations.add(TextLayout.wrapAll(
                    word + ": " + level + "\n\nTo check a history: orrery check HISTORY --level " + word + "\n",
                    width));
        }
        AnomalyName.all().stream()
                .filter(anomaly -> anomaly.name().equalsIgnoreCase(word))
                .forEach(anomaly ->
                        explanations.add(TextLayout.wrapAll(anomaly.name() + ", " + anomaly.text() + "\n", width)));
        if (word.equals(Threshold.ERROR_RATE)) {
            explanations.add(word + ": 100% minus answered.\n");
        }
        String listed = MetricKind.named(word)
                .filter(metric -> !metric.isBalance())
                .map(MetricKind::example)
                .orElse(word);
        // A workload and its model have the same name and description.
        Set<String> described = new HashSet<>();
        for (Map<String, Object> item : Items.ALL) {
            if (listed.equals(item.get("name"))) {
                explanations.add(
                        described.add(String.valueOf(item.get("description")))
                                ? description(word.equals(Threshold.ERROR_RATE) ? listed : word, item, width)
                                : String.join("\n", ListingDetails.lines(item, width)) + "\n");
            }
        }
        PARTS.forEach((property, of) -> parts(word, property)
                .forEach((meaning, owners) -> explanations.add(
                        TextLayout.wrapAll(part(word, meaning, of + String.join(", ", owners)), width))));
        for (MutantProvider provider : ServiceLoader.load(MutantProvider.class)) {
            provider.mutants()
                    .find(word)
                    .ifPresent(mutant -> explanations.add(TextLayout.wrapAll(plantedBug(mutant), width)));
        }
        Profile.explain(word).ifPresent(explanations::add);
        ScenarioReference.explain(word).forEach(text -> explanations.add(TextLayout.wrapAll(text, width)));
        MetricRules.all().stream()
                .filter(rules -> rules.words().contains(listed))
                .forEach(rules -> explanations.add(rules.text(width)));
        return explanations;
    }

    /** Returns the meanings of a word as a part of listed items, such as an option, each with the names of these items. */
    private static Map<String, List<String>> parts(String word, String property) {
        Map<String, List<String>> meanings = new LinkedHashMap<>();
        for (Map<String, Object> item : Items.ALL) {
            if (item.get(property) instanceof List<?> parts) {
                parts.stream()
                        .filter(part -> word.equals(part instanceof Map<?, ?> row ? row.get("name") : part))
                        .map(part -> part instanceof Map<?, ?> row ? ListingDetails.describe(row) : "")
                        .forEach(meaning -> meanings.computeIfAbsent(meaning, first -> new ArrayList<>())
                                .add(String.valueOf(item.get("name"))));
            }
        }
        return meanings;
    }

    private static String part(String word, String meaning, String of) {
        return word + ": " + (meaning.isEmpty() ? "" : meaning + "\n\n") + of + ".\n";
    }

    private static String description(String word, Map<String, Object> item, int width) {
        String heading = TextLayout.wrapAll(word + ": " + item.get("description") + "\n", width);
        List<String> details = ListingDetails.lines(item, width);
        return details.isEmpty() ? heading : heading + "\n" + String.join("\n", details) + "\n";
    }

    private static String check(Catalog.Origin origin) {
        String owner = origin.owner().isEmpty()
                ? "Runs only if a scenario lists it."
                : "A check of " + origin.owner() + ". It runs by default, unless the scenario lists other checks.";
        return origin.check().name() + ": " + origin.check().description() + "\n\n" + owner + "\n";
    }

    private static String plantedBug(Mutant<?> mutant) {
        return mutant.code() + ", a planted bug: " + mutant.description() + "\n\nBreaks: " + mutant.breaks()
                + "\nSource: " + mutant.source() + "\n\nTo plant it: --set system.options.mutant=" + mutant.code()
                + "\nTo test whether the checks find it: orrery mutants --mutant " + mutant.code() + "\n";
    }

    /** Returns all words that are explained, as suggestions for unknown ones. */
    public static List<String> words() {
        List<String> words = new ArrayList<>(ProblemCode.ids());
        Listing.CHECKS.all().forEach(check -> words.add(String.valueOf(check.get("name"))));
        for (Map<String, Object> item : Items.ALL) {
            words.add(String.valueOf(item.get("name")));
            PARTS.keySet().stream()
                    .map(item::get)
                    .filter(List.class::isInstance)
                    .flatMap(parts -> ((List<?>) parts).stream())
                    .forEach(part -> words.add(String.valueOf(part instanceof Map<?, ?> row ? row.get("name") : part)));
        }
        words.addAll(HistoryChecker.levelsOfHistories().keySet());
        AnomalyName.all().forEach(anomaly -> words.add(anomaly.name()));
        for (Profile kind : Profile.values()) {
            words.addAll(kind.descriptions().keySet());
        }
        words.addAll(ScenarioReference.paths());
        MetricRules.all().forEach(rules -> words.addAll(rules.words()));
        return words;
    }
}
