package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The form of a distribution that is given by its percentiles: {@code {p50: 1ms, p99: 8ms, p99.9: 40ms}}. */
final class PercentilesForm implements Form<Distribution> {
    /** The keys. As in thresholds, p999 means p99.9. */
    static final String NAMES = "min|median|max|p100|p[0-9]{1,2}(\\.[0-9]{1,4})?|p99[0-9]{1,4}";

    private record Point(int partsPerMillion, long nanos, YamlNode.Entry entry) {
        String name() {
            return "'" + entry.key().text() + "'";
        }
    }

    /** Returns whether a mapping is meant as percentiles, although it does not name its distribution. */
    static boolean matches(YamlNode node) {
        return node instanceof YamlNode.Mapping mapping
                && mapping.find("distribution") == null
                && mapping.entries().stream()
                        .anyMatch(entry -> entry.key().text().matches("[pP][0-9].*|median"));
    }

    @Override
    public String expected() {
        return "two or more percentiles, such as {p50: 1ms, p99: 8ms, p99.9: 40ms}";
    }

    @Override
    public @Nullable Distribution read(YamlNode node, Scope scope) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            scope.wrongKind(node, expected());
            return null;
        }
        int errors = scope.errors();
        List<Point> points = new ArrayList<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            String name = entry.key().text();
            if (!name.matches(NAMES)) {
                scope.problem(
                        ProblemCode.UNKNOWN_KEY,
                        entry.key(),
                        Problem.quoted(name) + " is not a percentile: write, for example, min, p50, p99, p99.9 or max");
                continue;
            }
            Long nanos = Scalars.TIME.read(entry.value(), scope);
            if (nanos != null) {
                points.add(new Point(partsPerMillion(name), nanos, entry));
            }
        }
        if (mapping.entries().size() < 2) {
            scope.problem(ProblemCode.NOT_A_DISTRIBUTION, node, "expected " + expected());
        }
        points.sort(Comparator.comparingInt(Point::partsPerMillion));
        for (int i = 1; i < points.size(); i++) {
            checkOrder(points.get(i - 1), points.get(i), scope);
        }
        return scope.errors() > errors
                ? null
                : Distribution.percentiles(
                        points.stream().mapToInt(Point::partsPerMillion).toArray(),
                        points.stream().mapToLong(Point::nanos).toArray());
    }

    private static void checkOrder(Point lower, Point higher, Scope scope) {
        if (lower.partsPerMillion() == higher.partsPerMillion()) {
            scope.problem(
                    ProblemCode.GIVEN_TWICE,
                    higher.entry().key(),
                    higher.name() + " and " + lower.name() + " are the same percentile");
        } else if (higher.nanos() < lower.nanos()) {
            scope.problem(
                    ProblemCode.NOT_A_DISTRIBUTION,
                    higher.entry().value(),
                    higher.name() + " is less than " + lower.name() + ", which is " + Durations.format(lower.nanos()));
        }
    }

    private static int partsPerMillion(String name) {
        String percent = switch (name) {
            case "min" -> "0";
            case "median" -> "50";
            case "max" -> "100";
            default -> name.matches("p99[0-9]+") ? "99." + name.substring(3) : name.substring(1);
        };
        return new BigDecimal(percent).movePointRight(4).intValue();
    }

    @Override
    public String write(Distribution value) {
        String text = value.toString();
        String points = text.substring(text.indexOf('(') + 1, text.length() - 1);
        return "{" + points.replace(", ", ",").replace(" ", ": ").replace(",", ", ") + "}";
    }

    @Override
    public Map<String, Object> schema(Definitions definitions) {
        return JsonText.object(
                "type",
                "object",
                "minProperties",
                2,
                "propertyNames",
                Scalars.pattern("^(" + NAMES + ")$"),
                "additionalProperties",
                Scalars.TIME.schema(definitions));
    }
}
