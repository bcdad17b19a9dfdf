package dev.orrery.scenarios.language.keys;

import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.ByKind;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Tagged;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The form of a latency distribution: {@code 1ms}, {@code 1ms..5ms}, or a mapping with its name and parameters. */
final class DistributionKeys {

    private static final Map<String, Shape<Distribution>> SHAPES = new LinkedHashMap<>();

    private static final Form<Distribution> PERCENTILES = new PercentilesForm();

    static {
        normal();
        exponential();
        lognormal();
        pareto();
        bimodal();
        empirical();
        percentiles();
    }

    private static final Form<Distribution> SHORT = new TextForm<>(
            "a duration or a range of durations",
            ProblemCode.NOT_A_RANGE,
            DistributionKeys::constantOrUniform,
            distribution -> Parameters.of(distribution).shortForm(),
            Scalars.RANGE_FROM_0.schema(new Definitions()));

    private static final Form<Distribution> NAMED = new Tagged<>(
            "a mapping with the key distribution and that distribution's parameters",
            "distribution",
            SHAPES,
            distribution -> Parameters.of(distribution).kind());

    private static final Form<Distribution> LONG = new NamedOrPercentiles();

    /** The form: a duration for a constant, a range for a uniform distribution, a mapping for all others. */
    static final Form<Distribution> FORM = LatencyFileKeys.orHistogram(new ByKind<>(
            "a duration such as 1ms, a range such as 1ms..5ms, percentiles such as {p50: 1ms, p99: 8ms}, a histogram"
                    + " file, or a distribution such as {distribution: exponential, mean: 2ms}",
            SHORT,
            LONG,
            distribution -> Parameters.of(distribution).isShort() ? SHORT : LONG));

    /** A mapping that names its distribution, or that has only percentiles. */
    private static final class NamedOrPercentiles implements Form<Distribution> {
        @Override
        public String expected() {
            return NAMED.expected();
        }

        @Override
        public @Nullable Distribution read(YamlNode node, Scope scope) {
            return (PercentilesForm.matches(node) ? PERCENTILES : NAMED).read(node, scope);
        }

        @Override
        public String write(Distribution value) {
            return (Parameters.of(value).kind().equals("percentiles") ? PERCENTILES : NAMED).write(value);
        }

        @Override
        public Map<String, Object> schema(Definitions definitions) {
            return JsonText.object(
                    "anyOf",
                    List.of(
                            NAMED.schema(definitions),
                            definitions.reference("percentiles", () -> PERCENTILES.schema(definitions))));
        }

        @Override
        public List<Shape<?>> shapes() {
            return NAMED.shapes();
        }
    }

    private DistributionKeys() {}

    private static Distribution constantOrUniform(String text) {
        DurationRange range = DurationRange.parse(text);
        return range.min() == range.max()
                ? Distribution.constant(range.min())
                : Distribution.uniform(range.min(), range.max());
    }

    private static void normal() {
        Key<Distribution, Long> mean = time("mean", "The mean.", "2ms", "20ms", "stddev: 1ms");
        Key<Distribution, Long> deviation =
                time("stddev", "The standard deviation. Negative values become 0.", "1ms", "10ms", "mean: 20ms");
        shape("normal", "The normal distribution. Values are spread symmetrically around the mean.")
                .key(mean)
                .key(deviation)
                .make(values -> Distribution.normal(values.get(mean), values.get(deviation)));
    }

    private static void exponential() {
        Key<Distribution, Long> mean = time("mean", "The mean. 63% of values are below it.", "2ms", "20ms", "");
        shape(
                        "exponential",
                        "The exponential distribution. It models the time until an event that occurs at a"
                                + " constant rate.")
                .key(mean)
                .make(values -> Distribution.exponential(values.get(mean)));
    }

    private static void lognormal() {
        Key<Distribution, Long> median = some("median", "The median (50th percentile).", "1ms", "4ms", "p99: 8ms");
        Key<Distribution, Long> p99 = some("p99", "The 99th percentile.", "8ms", "80ms", "median: 1ms");
        shape(
                        "lognormal",
                        "The lognormal distribution, which is typical of latencies. Most values are near the median,"
                                + " with a long tail.")
                .key(median)
                .key(p99)
                .rule((values, scope) -> inOrder(values, scope, median, p99))
                .make(values -> Distribution.lognormal(values.get(median), values.get(p99)));
    }

    private static void pareto() {
        Key<Distribution, Long> min = some("min", "The minimum.", "1ms", "4ms", "alpha: 1.5");
        Form<Double> exponent = new TextForm<>(
                "a decimal number greater than 0, such as 1.5",
                ProblemCode.NOT_A_NUMBER,
                DistributionKeys::exponent,
                String::valueOf,
                JsonText.object("type", "number", "exclusiveMinimum", 0));
        Key<Distribution, Double> alpha = Key.<Distribution, Double>of(
                        "alpha",
                        exponent,
                        distribution -> exponent(Parameters.of(distribution).part("alpha")),
                        "The tail exponent. The fraction of values above x is (min / x) to the power of alpha.")
                .required()
                .examples("1.5", "5.0")
                .exampleSiblings("min: 1ms");
        shape("pareto", "The Pareto distribution, a power law in which a few values are very large.")
                .key(min)
                .key(alpha)
                .make(values -> Distribution.pareto(values.get(min), values.get(alpha)));
    }

    private static void bimodal() {
        Key<Distribution, Long> fast = time("fast", "The common value.", "1ms", "2ms", "slow: 50ms, slow-share: 1%");
        Key<Distribution, Long> slow = time("slow", "The rare value.", "50ms", "20ms", "fast: 1ms, slow-share: 10%");
        Key<Distribution, Probability> share = Key.<Distribution, Probability>of(
                        "slow-share",
                        Scalars.PERCENT,
                        distribution -> Parameters.of(distribution).share(),
                        "The percentage of values that are slow.")
                .required()
                .examples("1%", "25%")
                .exampleSiblings("fast: 1ms, slow: 50ms");
        shape("bimodal", "A fast path and a rare slow path, such as a cache with occasional misses.")
                .key(fast)
                .key(slow)
                .key(share)
                .rule((values, scope) -> inOrder(values, scope, fast, slow))
                .make(values -> Distribution.bimodal(values.get(fast), values.get(slow), values.get(share)));
    }

    private static void empirical() {
        Key<Distribution, List<Long>> quantiles = Key.<Distribution, List<Long>>of(
                        "quantiles",
                        new ListForm<>("a list of durations", Scalars.TIME, 1, false),
                        distribution -> Parameters.of(distribution).durations(),
                        "Evenly spaced measured quantiles, in ascending order. For example, three values are the"
                                + " minimum, the median and the maximum.")
                .required()
                .examples("[1ms, 2ms, 40ms]", "[4ms, 8ms, 40ms]");
        shape("empirical", "A measured distribution, interpolated linearly between its quantiles.")
                .key(quantiles)
                .rule((values, scope) -> rising(values, scope, quantiles))
                .make(values -> Distribution.empirical(values.get(quantiles).stream()
                        .mapToLong(Long::longValue)
                        .toArray()));
    }

    private static void percentiles() {
        Key<Distribution, Distribution> points = Key.<Distribution, Distribution>of(
                        "<percentile>",
                        PERCENTILES,
                        distribution -> distribution,
                        "Any percentiles, and optionally min and max. As in thresholds, p999 means p99.9.")
                .required()
                .examples("{p50: 1ms, p99: 8ms, p99.9: 40ms}", "{min: 2ms, p50: 4ms, p95: 9ms, max: 80ms}");
        shape(
                        "percentiles",
                        "A distribution that reproduces measured percentiles. You can omit the key `distribution`. No"
                                + " sample exceeds the highest value that you give.")
                .otherKeys(points)
                .make(values -> values.get(points));
    }

    private static Shape<Distribution> shape(String kind, String description) {
        TextForm<String> only = new TextForm<>(
                kind, ProblemCode.UNKNOWN_WORD, text -> text, text -> text, JsonText.object("const", kind));
        Shape<Distribution> shape = Shape.<Distribution>of(
                        "distribution " + kind, description, "network: {latency: {distribution: " + kind + ", …}}")
                .key(Key.<Distribution, String>of(
                                "distribution", only, distribution -> kind, "The name of the distribution.")
                        .required());
        SHAPES.put(kind, shape);
        return shape;
    }

    private static Key<Distribution, Long> time(
            String name, String description, String one, String other, String beside) {
        return part(Scalars.TIME, name, description).examples(one, other).exampleSiblings(beside);
    }

    private static Key<Distribution, Long> some(
            String name, String description, String one, String other, String beside) {
        return part(Scalars.DURATION, name, description).examples(one, other).exampleSiblings(beside);
    }

    private static Key<Distribution, Long> part(Form<Long> form, String name, String description) {
        return Key.<Distribution, Long>of(
                        name, form, distribution -> Parameters.of(distribution).duration(name), description)
                .required();
    }

    private static void inOrder(
            Values values, Scope scope, Key<Distribution, Long> lesser, Key<Distribution, Long> greater) {
        Long least = values.find(lesser);
        Long most = values.find(greater);
        if (least != null && most != null && least > most) {
            scope.problem(
                    ProblemCode.NOT_A_DISTRIBUTION,
                    values.at(greater),
                    "'" + greater + "' is less than '" + lesser + "', which is " + Durations.format(least));
        }
    }

    private static void rising(Values values, Scope scope, Key<Distribution, List<Long>> quantiles) {
        List<Long> found = values.find(quantiles);
        if (found != null && !found.equals(found.stream().sorted().toList())) {
            scope.problem(
                    ProblemCode.NOT_A_DISTRIBUTION, values.at(quantiles), "the quantiles must be in ascending order");
        }
    }

    private static double exponent(String text) {
        if (!text.matches("[0-9]{1,9}(\\.[0-9]{1,9})?") || Double.parseDouble(text) == 0) {
            throw new IllegalArgumentException("'" + text + "' is not a decimal number greater than 0, such as 1.5");
        }
        return Double.parseDouble(text);
    }

    /**
     * The parameters of a distribution, parsed from its text, as the classes of the distributions are private:
     * {@code lognormal(median 1ms, p99 8ms)}.
     */
    private record Parameters(String kind, String inside) {
        static Parameters of(Distribution distribution) {
            String words = distribution.toString();
            int open = words.indexOf('(');
            return new Parameters(words.substring(0, open), words.substring(open + 1, words.length() - 1));
        }

        boolean isShort() {
            return kind.equals("constant") || kind.equals("uniform");
        }

        String shortForm() {
            return inside.replace(" to ", "..");
        }

        String part(String name) {
            String[] parts = inside.split(", ", -1);
            if (kind.equals("bimodal")) {
                return name.equals("fast") ? parts[0] : parts[1].split(" ", -1)[1];
            }
            for (String part : parts) {
                if (part.startsWith(name + " ")) {
                    return part.substring(name.length() + 1);
                }
            }
            throw new IllegalArgumentException(kind + "(" + inside + ") has no " + name);
        }

        long duration(String name) {
            return Durations.parse(part(name));
        }

        List<Long> durations() {
            return List.of(inside.split(", ", -1)).stream()
                    .map(Durations::parse)
                    .toList();
        }

        /** Returns the percentage in {@code 1ms, 0.1% 50ms}. */
        Probability share() {
            String slow = inside.substring(inside.indexOf(' ') + 1);
            return Scalars.percent(slow.substring(0, slow.indexOf(' ')));
        }
    }
}
