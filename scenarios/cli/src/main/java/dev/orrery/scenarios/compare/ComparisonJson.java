package dev.orrery.scenarios.compare;

import dev.orrery.reports.document.JsonText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a comparison as a JSON document. Durations are in nanoseconds, shares in percent. */
public final class ComparisonJson {
    private static final String FORMAT = "orrery-variants";
    private static final int VERSION = 2;

    /** The precision of numbers, which hides rounding errors. */
    private static final MathContext DIGITS = new MathContext(9);

    private ComparisonJson() {}

    /**
     * Returns the document.
     *
     * @param reproduce the command that repeats the comparison
     * @param reproduceFailure returns the command that reproduces a failure
     */
    public static String of(
            Comparison comparison, String reproduce, Function<Comparison.Failure, String> reproduceFailure) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", FORMAT);
        json.put("v", VERSION);
        json.put("scenario", comparison.baseline().subject().scenario().name());
        json.put("range", comparison.seeds().toString());
        json.put("seeds", comparison.done());
        json.put("ending", comparison.ending().text());
        json.put("verdict", comparison.verdict().word());
        json.put("warnings", comparison.warnings());
        json.put("baseline", comparison.baseline().name());
        json.put("best", comparison.best().leaders().stream().map(Variant::name).toList());
        json.put(
                "variants",
                comparison.results().stream().map(ComparisonJson::variant).toList());
        json.put(
                "thresholds",
                comparison.outcomes().stream()
                        .flatMap(outcome -> outcome.limits().stream().map(limit -> threshold(outcome.variant(), limit)))
                        .toList());
        json.put(
                "failures",
                comparison.failures().stream()
                        .map(failure -> failure(failure, reproduceFailure.apply(failure)))
                        .toList());
        json.put("reproduce", reproduce);
        return JsonText.of(json);
    }

    private static Map<String, Object> variant(VariantResult result) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", result.variant().name());
        json.put("result", result.words());
        json.put("reason", result.reason());
        json.put("better", names(result.certain(1)));
        json.put("worse", names(result.certain(-1)));
        json.put("other", names(result.certain(0)));
        json.put(
                "measures",
                result.differences().stream().map(ComparisonJson::measure).toList());
        return json;
    }

    private static Map<String, @Nullable Object> threshold(Variant variant, LimitResult result) {
        LimitResult.Worst worst = result.worst();
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("variant", variant.name());
        json.put("name", result.limit().metric().label());
        json.put("limit", result.limit().bound());
        json.put("verdict", result.verdict().word());
        json.put("missed", result.missed());
        json.put(
                "worst",
                worst == null
                        ? null
                        : number(result.limit().convert(worst.value().value()).doubleValue()));
        json.put("worstSeed", worst == null ? null : worst.seed().brief());
        json.put("margin", result.margin().isPresent() ? number(result.margin().getAsDouble()) : null);
        return json;
    }

    private static List<String> names(Stream<Difference> differences) {
        return differences.map(difference -> difference.measure().name()).toList();
    }

    private static Map<String, Object> measure(Difference difference) {
        PairedDifference figures = difference.figures();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", difference.measure().name());
        json.put("result", difference.words());
        json.put(
                "certainty",
                difference.certainty().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        json.put("seeds", figures.seeds());
        json.put("baseline", number(figures.baseline()));
        json.put("variant", number(figures.variant()));
        json.put("baselineAtLeast", difference.baseline().atLeast());
        json.put("variantAtLeast", difference.variant().atLeast());
        json.put("difference", number(figures.difference()));
        json.put("low95", number(figures.interval().low()));
        json.put("high95", number(figures.interval().high()));
        json.put("chance", number(figures.chance()));
        return json;
    }

    private static BigDecimal number(double value) {
        BigDecimal rounded = BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros();
        return rounded.scale() < 0 ? rounded.setScale(0) : rounded;
    }

    private static Map<String, Object> failure(Comparison.Failure failure, String reproduce) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("variant", failure.variant().name());
        json.put("seeds", failure.seeds());
        json.put("firstSeed", failure.seed().brief());
        json.put("reproduce", reproduce);
        return json;
    }
}
