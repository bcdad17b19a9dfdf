package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.language.form.Flow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A limit as every command takes it, such as {@code p99.9<500ms}, {@code keys=1.1} or {@code GET /cart:p99<1s}. An invalid limit causes an
 * {@link IllegalArgumentException}.
 *
 * @param scope the endpoint of a log or the zone of a scenario; null for all requests
 * @param name the metric's {@linkplain MetricKind#standardName standard name}
 * @param sign the comparison; {@code =} means that the value must be at least as good as the limit
 */
public record ThresholdOption(@Nullable String scope, String name, String sign, String limit) {
    private static final Pattern OPTION =
            Pattern.compile("\\s*(?:(.+):)?\\s*([^:<>=\\s]+)\\s*:?\\s*(<=|>=|<|>|=)\\s*([^<>=]*?)\\s*");

    /** Splits an option into its parts. */
    public static ThresholdOption parse(String text) {
        Matcher option = OPTION.matcher(text);
        if (!option.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a threshold: write a metric and a limit in quotes, such as \"p99 < 500ms\"");
        }
        return new ThresholdOption(
                option.group(1), MetricKind.standardName(option.group(2)), option.group(3), option.group(4));
    }

    /** Returns, by metric, the value that a scenario's {@code thresholds} must have to add some options to its own thresholds. */
    public static Map<String, String> asYaml(List<String> options, List<Threshold> own) {
        Map<String, List<String>> limits = new LinkedHashMap<>();
        for (String text : options) {
            ThresholdOption option = parse(text);
            String bound =
                    Flow.quoted(option.bound(MetricKind.named(option.name).orElse(MetricKind.EVENT)));
            limits.computeIfAbsent(option.name, name -> written(name, own))
                    .add(
                            option.scope == null
                                    ? bound
                                    : "{limit: " + bound + ", zone: " + Flow.quoted(option.scope) + "}");
        }
        Map<String, String> values = new LinkedHashMap<>();
        limits.forEach((name, all) -> values.put(name, all.toString()));
        return values;
    }

    private static List<String> written(String name, List<Threshold> thresholds) {
        return thresholds.stream()
                .filter(limit -> MetricKind.standardName(limit.metric().name()).equals(name))
                .map(ThresholdsForm::limit)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns the threshold, given the entry of the catalogue that the command has for the name. The scope is an endpoint. */
    public Threshold threshold(MetricKind kind) {
        return ThresholdParser.parse(metric(kind), bound(kind));
    }

    /** Returns the limited metric. */
    public Metric metric(MetricKind kind) {
        Metric all = ThresholdParser.metric(name, kind, Threshold.Part.WHOLE);
        return scope == null ? all : new Metric(scope + ":" + all.name(), kind, scope, all.part());
    }

    private String bound(MetricKind kind) {
        if (!sign.equals("=")) {
            return sign + " " + limit;
        } else if (kind == MetricKind.EVENT) {
            throw new IllegalArgumentException("'" + name + "=" + limit + "' is ambiguous: write <= or >=");
        }
        return (kind.judge(1) > 0 && !name.equals(Threshold.ERROR_RATE) ? ">= " : "<= ") + limit;
    }
}
