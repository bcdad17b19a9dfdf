package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.decimals;

import dev.orrery.reports.balance.BalanceAnalysis.WhatIf;
import dev.orrery.reports.balance.CacheReplay.Result;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.language.keys.ThresholdParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A limit for a result of a load-balance report. Only the limit for the hit rate is a lower limit.
 *
 * @param metric {@code requests}, {@code keys}, {@code bytes} or {@code replicas} for that max/mean, {@code load} for a limit without a name, {@code moved} or {@code hit-rate}
 * @param limit a max/mean or a fraction
 * @param isStrict whether a result that equals the limit misses it
 */
public record Threshold(String metric, double limit, boolean isStrict) {
    static final String REQUESTS = "requests";
    static final String KEYS = "keys";
    static final String REPLICAS = "replicas";

    private static final String UNNAMED = "load";
    private static final String MOVED = "moved";
    private static final String HIT_RATE = "hit-rate";

    /** The relative size of a floating-point rounding error. */
    private static final double ROUNDING = 1e-12;

    /**
     * The outcome of comparing one result with its limit.
     *
     * @param subject the result in words, such as {@code requests max/mean}
     * @param isTooClose whether other generated keys or a longer warm-up could give another outcome
     * @param text a line for people, with the value and the limit
     */
    public record Verdict(
            String subject, double value, double limit, boolean passed, boolean isTooClose, String text) {}

    /**
     * Parses a threshold such as {@code requests<1.25}, or a short form for "at most": {@code 1.25}, {@code keys=1.1} or {@code moved=10%}.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    public static Threshold parse(String text) {
        String full = text.replace(" ", "")
                .replaceFirst("^(?=\\d)", REQUESTS + "=")
                .replaceFirst("\\b=", text.contains(HIT_RATE) ? ">=" : "<=");
        return ThresholdParser.option(full, Threshold::measure)
                .filter(parsed -> parsed.isUpperLimit() != text.contains(HIT_RATE)
                        && measure(parsed.metric().name()).isPresent())
                .map(parsed -> new Threshold(
                        text.strip().matches("\\d.*")
                                ? UNNAMED
                                : shortName(parsed.metric().name()),
                        parsed.limit().doubleValue()
                                / (parsed.metric().kind().unit() == MetricKind.MOVED_KEYS.unit() ? 100 : 1),
                        !parsed.holds(parsed.limit())))
                .filter(parsed -> parsed.isFraction() || parsed.limit >= 1)
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "'" + text + "' is not a threshold. Use a max/mean of at least 1, such as 1.25,"
                                        + " keys=1.1, bytes=1.5 or replicas=1.2, or a percentage, such as moved=10% or hit-rate=70%"));
    }

    /** Returns the catalogue's entry for a result. Bytes and replicas are weighted keys. */
    private static Optional<MetricKind> measure(String name) {
        return switch (shortName(name)) {
            case REQUESTS -> Optional.of(MetricKind.REQUEST_BALANCE);
            case "keys", "bytes", "replicas" -> Optional.of(MetricKind.KEY_BALANCE);
            case MOVED -> Optional.of(MetricKind.MOVED_KEYS);
            case HIT_RATE -> Optional.of(MetricKind.HIT_RATE);
            default -> Optional.empty();
        };
    }

    /** Shortens the name that a metric has in scenarios, such as {@code balance.keys} or {@code moved-keys}. */
    private static String shortName(String name) {
        return name.replaceFirst("^balance\\.|(?<=^moved)-keys$", "");
    }

    /**
     * Compares the limit with the observed load, or with the current placement and any planned change.
     *
     * @throws IllegalArgumentException if the input does not provide the metric
     */
    List<Verdict> check(BalanceAnalysis analysis, @Nullable ObservedLoad observed, @Nullable HitRates rates) {
        if (metric.equals(HIT_RATE) && rates != null) {
            Verdict now = hitRate("", rates.now());
            return analysis.input.then() == null
                    ? List.of(now)
                    : List.of(
                            now,
                            hitRate(
                                    " once warm after the change",
                                    rates.effects.get(0).warm()));

        } else if (analysis.input.then() != null && !analysis.input.hashesThroughout()) {
            throw new IllegalArgumentException("with --then and a policy that does not hash, limit only the hit rate");
        } else if (observed != null && (metric.equals(REQUESTS) || metric.equals(UNNAMED))) {
            return List.of(verdict(REQUESTS, Map.of(REQUESTS, observed.load()), " in the log", 0));
        } else if (analysis.input.assumed()) {
            throw new IllegalArgumentException("these nodes are not configured to hash, so a threshold can limit only"
                    + " the requests per logged server, or the hit rate with --cache-size; to check hashing, add --algorithm "
                    + analysis.input.algorithm());
        }
        List<Verdict> verdicts = new ArrayList<>();
        if (metric.equals(MOVED)) {
            for (WhatIf change : analysis.changes) {
                String by = " moved by '" + change.name() + "'";
                verdicts.add(moved(KEYS + by, change.movement(), analysis));
                if (analysis.current.hasReplicas()) {
                    verdicts.add(moved(REPLICAS + by, change.replicas(), analysis));
                }
            }
        }
        double noise = analysis.isKeyless && !analysis.current.isExact() ? analysis.idealKeys.limitOfLuck() - 1 : 0;
        for (String load : loads(analysis)) {
            verdicts.add(verdict(load, analysis.loads, "", noise));
            if (analysis.input.then() != null) {
                verdicts.add(verdict(load, analysis.changes.get(0).loads(), " after the change", noise));
            }
        }
        if (verdicts.isEmpty()) {
            throw uncheckable(metric, "");
        }
        return verdicts;
    }

    private Verdict hitRate(String when, Result result) {
        String subject = (result.isLowerBound() ? "lower bound of the hit rate" : "hit rate") + when;
        return verdict(subject, result.hitRate(), 100, "%", result.hitRate() < limit ? result.cold() : 0);
    }

    private boolean isFraction() {
        return metric.equals(MOVED) || metric.equals(HIT_RATE);
    }

    /** Returns the names of the loads that this limits. With replicas, a limit on the keys counts every copy too. */
    List<String> loads(BalanceAnalysis analysis) {
        String load = metric.equals(UNNAMED) ? analysis.demand() : metric;
        boolean countsCopies = analysis.current.hasReplicas() && (metric.equals(UNNAMED) || metric.equals(KEYS));
        return isFraction() ? List.of() : countsCopies ? List.of(load, REPLICAS) : List.of(load);
    }

    /** Returns the highest value that meets the limit. */
    double highest() {
        return isStrict ? limit - 2 * ROUNDING : limit;
    }

    private static IllegalArgumentException uncheckable(String metric, String when) {
        return new IllegalArgumentException("the threshold on " + metric + " cannot be checked" + when + ": "
                + switch (metric) {
                    case HIT_RATE -> "add --cache-size";
                    case MOVED -> "no change was tried; specify one with --then";
                    case REQUESTS -> "there are no requests without --keys; limit the keys instead";
                    case "bytes" -> "the key file has no sizes; specify their column with --bytes-field";
                    default -> "each key has one node; add --replicas, with an algorithm that supports it";
                });
    }

    private Verdict verdict(String name, Map<String, Load> loads, String when, double noise) {
        Load load = loads.get(name);
        if (load == null) {
            throw uncheckable(name, when);
        }
        return verdict(name + " max/mean" + when, load.maxOverMean(), 1, "x", noise);
    }

    private Verdict moved(String subject, Movement movement, BalanceAnalysis analysis) {
        double fraction = movement.fractionOfKeys();
        double standardError = analysis.isKeyless ? Math.sqrt(fraction * (1 - fraction) / analysis.keys.size()) : 0;
        return verdict(subject, fraction, 100, "%", 3 * standardError);
    }

    /** Prints as many decimals as it takes to show the limit, and to tell the value from it. */
    private Verdict verdict(String subject, double value, int scale, String unit, double noise) {
        int decimals = scale == 1 ? 2 : 1;
        while (decimals < 6
                && (Math.abs(Double.parseDouble(decimals(limit * scale, decimals)) - limit * scale) > 1e-9
                        || (value != limit
                                && decimals(value * scale, decimals).equals(decimals(limit * scale, decimals))))) {
            decimals++;
        }
        double margin = metric.equals(HIT_RATE) ? value - limit : limit - value;
        String relation = metric.equals(HIT_RATE) ? isStrict ? "> " : ">= " : isStrict ? "< " : "";
        return new Verdict(
                subject,
                value,
                limit,
                isStrict ? margin > ROUNDING : margin >= -ROUNDING,
                Math.abs(value - limit) < noise,
                subject + " is " + decimals(value * scale, decimals) + unit + ", limit " + relation
                        + decimals(limit * scale, decimals) + unit);
    }
}
