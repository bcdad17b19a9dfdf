package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.MetricKind.Unit;
import dev.orrery.scenarios.OwnMetrics;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.Threshold.During;
import dev.orrery.scenarios.Threshold.Part;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.system.SystemProvider.EventType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The limits that a run must meet besides its checks:
 * {@code thresholds: {op-latency.p99: "< 500ms", unavailable: "< 8s"}}. A key names a measure; its value is a comparison
 * and a limit in the unit of the measure, or a mapping that restricts it to some clients or to a time, or a list of these.
 */
final class ThresholdsForm implements Form<List<Threshold>> {

    /** A limit as it is written, and the part of the run to which it applies. */
    private record Restricted(String limit, Part part) {}

    private static final Key<Restricted, String> LIMIT = Key.<Restricted, String>of(
                    "limit",
                    new TextForm<>(
                            "a comparison and a limit, such as \"< 500ms\"",
                            ProblemCode.NOT_A_THRESHOLD,
                            text -> text,
                            text -> text,
                            JsonText.object("type", "string")),
                    Restricted::limit,
                    "The limit for the metric.")
            .required()
            .examples("\"< 500ms\"", "\"< 1us\"");

    private static final Key<Restricted, String> ZONE = Key.<Restricted, String>of(
                    "zone",
                    Vocabularies.CLIENT_ZONE,
                    restricted -> restricted.part().zone(),
                    "Measures only the operations of clients in this zone.")
            .whenOmitted("", "the clients of each zone")
            .examples("a", "b")
            .exampleSiblings("limit: \"< 500ms\"");

    private static final Key<Restricted, Long> FROM = Key.<Restricted, Long>of(
                    "from",
                    Scalars.TIME,
                    restricted -> restricted.part().from(),
                    "The time at which the measurement starts.")
            .whenOmitted(Part.WHOLE.from(), "the end of the warm-up")
            .examples("500ms", "1s")
            .exampleSiblings("limit: \"< 500ms\"");

    private static final Key<Restricted, Long> UNTIL = Key.<Restricted, Long>of(
                    "until",
                    Scalars.DURATION,
                    restricted -> restricted.part().until(),
                    "The time at which the measurement ends.")
            .whenOmitted(Part.WHOLE.until(), "the end of the run")
            .examples("1s", "1500ms")
            .exampleSiblings("limit: \"< 500ms\"");

    private static final Key<Restricted, During> DURING = Key.<Restricted, During>of(
                    "during",
                    new Choice<During>("period")
                            .word("all", During.ALL, "The time with and without faults.")
                            .word("no-fault", During.NO_FAULT, "The row 'no fault' of the run's table.")
                            .word(
                                    "faults",
                                    During.FAULTS,
                                    "All other rows together, including the recovery from a fault."),
                    restricted -> restricted.part().during(),
                    "Measures only the time without faults, or only the time with faults.")
            .defaultValue("all")
            .examples("no-fault", "faults")
            .exampleSiblings("limit: \"< 500ms\"");

    private static final Shape<Restricted> RESTRICTED = Shape.<Restricted>of(
                    "threshold",
                    "A limit that applies only to some clients, or to part of the run.",
                    "workload: {name: register, clients: 2, rate: 20/s, zones: [a, b]}\nthresholds: {op-latency.max: {…}}")
            .key(LIMIT)
            .key(ZONE)
            .key(FROM)
            .key(UNTIL)
            .key(DURING)
            .rule((values, scope) -> {
                Long from = values.find(FROM);
                Long until = values.find(UNTIL);
                if (from != null && until != null && from >= until) {
                    scope.problem(ProblemCode.NOT_A_THRESHOLD, values.at(UNTIL), "'until' must be later than 'from'");
                }
            })
            .make(values -> new Restricted(
                    values.get(LIMIT),
                    new Part(values.get(ZONE), values.get(FROM), values.get(UNTIL), values.get(DURING))));

    @Override
    public String expected() {
        return "a mapping of metrics to limits, such as {op-latency.p99: \"< 500ms\"}";
    }

    @Override
    public @Nullable List<Threshold> read(YamlNode node, Scope scope) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            scope.wrongKind(node, expected());
            return null;
        }
        int errors = scope.errors();
        List<Threshold> thresholds = new ArrayList<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            String name = entry.key().text();
            MetricKind measure = measure(name, scope);
            if (measure == null) {
                scope.unknown(ProblemCode.NOT_A_THRESHOLD, entry.key(), "metric", name, measures(scope));
            } else if (entry.value() instanceof YamlNode.Sequence several
                    && !several.items().isEmpty()) {
                several.items().forEach(one -> addThreshold(thresholds, name, measure, one, scope));
            } else {
                addThreshold(thresholds, name, measure, entry.value(), scope);
            }
        }
        return scope.errors() == errors ? thresholds : null;
    }

    private static void addThreshold(
            List<Threshold> thresholds, String name, MetricKind measure, YamlNode value, Scope scope) {
        Restricted restricted;
        switch (value) {
            case YamlNode.Mapping _ -> restricted = RESTRICTED.read(value, scope);
            case YamlNode.Scalar bound
            when !bound.text().isEmpty() -> restricted = new Restricted(bound.text(), Part.WHOLE);
            case YamlNode.Scalar _, YamlNode.Sequence _ -> {
                scope.wrongKind(
                        value,
                        "a comparison and a limit, such as \"" + measure.unit().example() + "\"");
                return;
            }
        }
        if (restricted != null) {
            try {
                boolean isDuration =
                        measure == MetricKind.OWN_NUMBER && restricted.limit().matches(".*[smh]\\s*");
                Metric metric =
                        ThresholdParser.metric(name, isDuration ? MetricKind.OWN_DURATION : measure, restricted.part());
                thresholds.add(ThresholdParser.parse(metric, restricted.limit()));
            } catch (IllegalArgumentException wrong) {
                scope.problem(ProblemCode.NOT_A_THRESHOLD, value, String.valueOf(wrong.getMessage()));
            }
        }
    }

    private static @Nullable MetricKind measure(String name, Scope scope) {
        if (events(scope).contains(name)) {
            return MetricKind.EVENT;
        }
        MetricKind measure = MetricKind.named(name).orElse(null);
        // A test of services chooses its own operations.
        boolean isKnown = measure == null
                || scope.known(Facts.WORKLOAD).isEmpty()
                || !measure.isLatency()
                || operations(scope).contains(Metric.operationIn(name));
        boolean mayBeOwn = MetricKind.standardName(name).matches(OwnMetrics.NAME)
                && scope.known(Facts.SYSTEM).filter(OwnMetrics::existIn).isPresent();
        return measure != null && isKnown ? measure : mayBeOwn ? MetricKind.OWN_NUMBER : null;
    }

    private static List<String> events(Scope scope) {
        return scope.known(Facts.SYSTEM).stream()
                .flatMap(system -> system.events().stream().map(EventType::name))
                .toList();
    }

    private static List<String> operations(Scope scope) {
        List<String> operations = new ArrayList<>(List.of(Threshold.ALL_OPERATIONS));
        scope.known(Facts.WORKLOAD)
                .ifPresent(workload -> operations.addAll(workload.mix().parts().keySet()));
        if (operations.contains("read") && (operations.contains("broadcast") || operations.contains("add"))) {
            operations.add(Threshold.STABLE);
        }
        return operations;
    }

    private static List<String> measures(Scope scope) {
        List<String> measures = new ArrayList<>();
        for (MetricKind measure : MetricKind.LIMITED) {
            if (!measure.isLatency()) {
                measures.add(measure.word());
            }
        }
        measures.add(Threshold.ERROR_RATE);
        measures.addAll(events(scope));
        for (String operation : operations(scope)) {
            measures.addAll(List.of(operation + "-latency.p90", operation + "-latency.p95"));
            MetricKind.LIMITED.stream()
                    .filter(MetricKind::isLatency)
                    .flatMap(measure -> Metric.usual(measure, operation, Part.WHOLE).stream())
                    .forEach(metric -> measures.add(metric.name()));
        }
        return measures;
    }

    @Override
    public String write(List<Threshold> value) {
        Map<String, List<String>> limits = new LinkedHashMap<>();
        for (Threshold threshold : value) {
            limits.computeIfAbsent(threshold.metric().name(), first -> new ArrayList<>())
                    .add(limit(threshold));
        }
        return limits.entrySet().stream()
                .map(entry -> entry.getKey() + ": "
                        + (entry.getValue().size() == 1 ? entry.getValue().get(0) : entry.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** Writes the limit of a threshold, with the part of the run to which it applies. */
    static String limit(Threshold threshold) {
        Part part = threshold.metric().part();
        return part.equals(Part.WHOLE)
                ? "\"" + threshold.bound() + "\""
                : RESTRICTED.write(new Restricted(threshold.bound(), part));
    }

    @Override
    public List<Shape<?>> shapes() {
        return List.of(RESTRICTED);
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        Map<String, Object> properties = new LinkedHashMap<>();
        for (MetricKind measure : MetricKind.LIMITED) {
            if (!measure.isLatency()) {
                properties.put(
                        measure.word(), bound(ThresholdParser.pattern(measure), measure.description(), definitions));
            }
        }
        for (String name : List.of("availability", "ownership", "keys", "requests", "moved")) {
            MetricKind measure = MetricKind.named(name).orElseThrow();
            properties.put(name, bound(measure.unit().pattern(), "An alias of " + measure.word() + ".", definitions));
        }
        properties.put(Threshold.ERROR_RATE, bound(Unit.PERCENT.pattern(), "100% minus answered.", definitions));
        for (SystemProvider system : Catalog.onClassPath().systems().values()) {
            for (EventType event : system.events()) {
                properties.putIfAbsent(
                        event.name(),
                        bound(Unit.COUNT.pattern(), "The number of these events: " + event.description(), definitions));
            }
        }
        return JsonText.object(
                "type",
                "object",
                "additionalProperties",
                false,
                "properties",
                properties,
                "patternProperties",
                JsonText.object(
                        "^(?!(.*-)?latency\\.)" + OwnMetrics.NAME + "$",
                        JsonText.object("description", "A statistic of a metric that your own system records."),
                        "^(([a-z][a-z0-9-]*-)?latency\\.)?(p[0-9]{1,9}(\\.[0-9]+)?|max|mean)$",
                        bound(
                                Unit.NANOSECONDS.pattern(),
                                "The latency of all operations (op) or of one operation type, such as read.",
                                definitions)));
    }

    private static Map<String, Object> bound(String limit, String description, Definitions definitions) {
        Map<String, Object> whole = Scalars.pattern("^\\s*(<|<=|>|>=)\\s*" + limit + "\\s*$");
        Map<String, Object> restricted = RESTRICTED.schema(definitions);
        Map<String, Object> several = definitions.reference(
                "thresholds",
                () -> JsonText.object(
                        "type",
                        "array",
                        "minItems",
                        1,
                        "items",
                        JsonText.object(
                                "anyOf", List.of(JsonText.object("type", "string"), RESTRICTED.schema(definitions)))));
        return JsonText.object("description", description, "anyOf", List.of(whole, restricted, several));
    }
}
