package dev.orrery.scenarios.listing;

import dev.orrery.algorithms.hashing.NamedAlgorithm;
import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.StudySpec;
import dev.orrery.scenarios.history.HistoryChecker;
import dev.orrery.scenarios.history.format.HistoryFormat;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.DriverKeys;
import dev.orrery.scenarios.language.keys.FaultKeys;
import dev.orrery.scenarios.language.keys.PlannedOperationKeys;
import dev.orrery.scenarios.language.keys.Profile;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The kinds of items that {@code orrery list} shows. */
public enum Listing {
    SCENARIOS("Bundled scenarios to run or copy"),
    STUDIES("Experiments that produce tables and charts"),
    SYSTEMS("Systems to simulate, with their options"),
    WORKLOADS("Operations that clients can send"),
    CHECKS("Properties that a run must satisfy"),
    FAULTS("Faults that a scenario can inject"),
    MEASURES("Metrics that thresholds can limit"),
    PROFILES("Presets for real products and environments"),
    MODELS("Data models for orrery check"),
    FORMATS("History formats for check and export"),
    ALGORITHMS("Hashing algorithms for balance and place");

    private final String description;

    Listing(String description) {
        this.description = description;
    }

    /** Returns what the items of this kind are for. */
    public String description() {
        return description;
    }

    /**
     * Returns all items of this kind, in order. Each has a {@code name}, a {@code description}, and further properties whose
     * values are texts, lists of texts, or lists of such items.
     */
    public List<Map<String, Object>> all() {
        return switch (this) {
            case SCENARIOS -> scenarios();
            case STUDIES -> Library.studies().stream().map(Listing::study).toList();
            case SYSTEMS ->
                Catalog.onClassPath().systems().values().stream()
                        .map(Listing::system)
                        .toList();
            case WORKLOADS ->
                Catalog.onClassPath().workloads().values().stream()
                        .map(Listing::workload)
                        .toList();
            case CHECKS -> checks();
            case FAULTS -> FaultKeys.kinds().stream().map(Listing::fault).toList();
            case MEASURES ->
                MetricKind.LIMITED.stream()
                        .map(measure -> item(measure.example(), measure.description()))
                        .toList();
            case PROFILES ->
                Arrays.stream(Profile.values())
                        .flatMap(kind -> kind.descriptions().entrySet().stream()
                                .map(profile -> item(
                                        profile.getKey(), profile.getValue(), "use", kind.example(profile.getKey()))))
                        .toList();
            case MODELS ->
                HistoryChecker.all().stream()
                        .map(checker -> item(checker.model(), checker.description(), "levels", checker.levels()))
                        .toList();
            case FORMATS ->
                Arrays.stream(HistoryFormat.values())
                        .map(format -> item(format.text(), format.description(), "writable", format.isWritable()))
                        .toList();
            case ALGORITHMS ->
                NamedAlgorithm.all().stream()
                        .map(algorithm -> item(
                                algorithm.toString(),
                                algorithm.description(),
                                "size",
                                algorithm.size().isEmpty() ? List.of() : List.of(algorithm.size())))
                        .toList();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the kind that a word names. */
    public static Optional<Listing> named(String word) {
        if (word.equals("metrics")) {
            return Optional.of(Listing.MEASURES);
        }
        return Arrays.stream(Listing.values())
                .filter(kind -> kind.toString().equals(word))
                .findFirst();
    }

    /** Returns the items that mention all words. */
    public List<Map<String, Object>> search(List<String> words) {
        return all().stream().filter(item -> mentions(item, words)).toList();
    }

    private static boolean mentions(Map<String, Object> item, List<String> words) {
        String text = (item.get("name") + " " + item.get("description") + " " + item.getOrDefault("topic", ""))
                .toLowerCase(Locale.ROOT);
        return words.stream().allMatch(word -> text.contains(word.toLowerCase(Locale.ROOT)));
    }

    /** Returns items as a JSON document. */
    public static String json(List<Map<String, Object>> items) {
        return JsonText.of(items);
    }

    private static List<Map<String, Object>> scenarios() {
        List<Map<String, Object>> scenarios = new ArrayList<>();
        for (Library.Topic topic : Library.topics()) {
            for (String name : topic.names()) {
                if (Library.namesWithReal().contains(name)) {
                    scenarios.add(scenario(name, topic.title()));
                }
            }
        }
        return scenarios;
    }

    private static List<Map<String, Object>> checks() {
        Map<String, Map<String, Object>> inOrder = new TreeMap<>();
        for (StandingCheck check : StandingCheck.values()) {
            inOrder.put(check.text(), check(check.text(), check.description(), ""));
        }
        for (Catalog.Origin origin : Catalog.onClassPath().checks()) {
            String name = origin.check().name();
            // Several workloads may have a check with the same name.
            inOrder.put(name + " " + origin.owner(), check(name, origin.check().description(), origin.owner()));
        }
        return List.copyOf(inOrder.values());
    }

    private static Map<String, Object> check(String name, String description, String owner) {
        return item(name, description, "of", owner.isEmpty() ? List.of() : List.of(owner.split(", ", -1)));
    }

    private static Map<String, Object> scenario(String name, String topic) {
        Scenario scenario = Objects.requireNonNull(ScenarioText.bundled(name).scenario());
        return item(
                name,
                scenario.description(),
                "system",
                scenario.system().provider().name(),
                "expect",
                scenario.expectedFailure().orElse("pass"),
                "topic",
                topic);
    }

    private static Map<String, Object> study(String name) {
        StudySpec study = Objects.requireNonNull(ScenarioText.bundled(name).study());
        return item(
                name,
                study.description(),
                "study",
                study.provider().name(),
                "options",
                options(study.provider().options()));
    }

    private static Map<String, Object> system(SystemProvider system) {
        List<Object> events = new ArrayList<>();
        for (SystemProvider.EventType event : system.events()) {
            events.add(item(event.name(), event.description(), "field", event.field()));
        }
        List<Object> errors = new ArrayList<>();
        SystemHooks.of(system).errors().forEach((code, meaning) -> errors.add(item(code, meaning)));
        return item(
                system.name(),
                system.description(),
                "operations",
                system.operations(),
                "roles",
                system.roles(),
                "checks",
                system.checks().stream().map(check -> check.name()).toList(),
                "options",
                options(system.options()),
                "driver",
                DriverKeys.supportedBy(system),
                "events",
                events,
                "errors",
                errors);
    }

    private static Map<String, Object> workload(WorkloadProvider workload) {
        return item(
                workload.name(),
                workload.description(),
                "mix",
                workload.mix().parts(),
                "operations",
                WorkloadHooks.of(workload).plannable().stream()
                        .map(PlannedOperationKeys::example)
                        .map(example -> example.entrySet().stream()
                                .map(entry -> entry.getKey() + ": " + entry.getValue())
                                .collect(Collectors.joining(", ", "{", "}")))
                        .toList(),
                "options",
                options(workload.options()));
    }

    private static List<Object> options(List<Option<?>> table) {
        List<Object> options = new ArrayList<>();
        table.forEach(option ->
                options.add(item(option.name(), option.description() + choices(option), "default", option.initial())));
        return options;
    }

    private static String choices(Option<?> option) {
        return option.form() instanceof Option.Form.Choice choice
                ? " Values: " + String.join(", ", choice.words()) + "."
                : "";
    }

    private static Map<String, Object> fault(Key<?, ?> key) {
        return item(
                key.name(),
                key.description(),
                "example",
                key.name() + ": " + key.examples().get(0));
    }

    private static Map<String, Object> item(String name, String description, Object... more) {
        Map<String, Object> item = JsonText.object("name", name, "description", description);
        item.putAll(JsonText.object(more));
        return item;
    }
}
