package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.decimals;

import dev.orrery.reports.balance.BalanceAnalysis.WhatIf;
import dev.orrery.reports.nodes.Caveat;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.language.keys.ThresholdOption;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.Verdict;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A limit for a result of a load-balance report. Only the limit for the hit rate is a lower limit.
 *
 * @param metric {@code requests}, {@code keys}, {@code bytes} or {@code replicas} for that max/mean, {@code load} for a limit without a name, {@code moved} or {@code hit-rate}
 */
public record LoadLimit(String metric, Threshold threshold) {
    static final String REQUESTS = "requests";
    static final String KEYS = "keys";
    static final String REPLICAS = "replicas";

    private static final String UNNAMED = "load";
    private static final String MOVED = "moved";
    private static final String HIT_RATE = "hit-rate";

    /** The precision of a result, which hides the rounding errors of floating-point arithmetic. */
    private static final MathContext DIGITS = new MathContext(12);

    private static final double ROUNDING = 1e-12;

    private static final String GENERATED_KEYS =
            "a result is too close to its limit to decide with generated keys: add --keys";

    /**
     * One result and its limit.
     *
     * @param subject the result in words, such as {@code requests max/mean}
     * @param found the result as a max/mean or in percent, with the range that other generated keys or a longer warm-up could give
     */
    public record Result(String subject, Measured found, LoadLimit limit) {
        /** Returns the verdict on the range. */
        public Verdict verdict() {
            return found.against(limit.threshold);
        }

        /** Returns whether the value itself meets the limit. */
        boolean passed() {
            return limit.threshold.holds(found.value());
        }

        /** Returns the value as a max/mean or a fraction. */
        double value() {
            return limit.plain(found.value());
        }

        /** Widens the range by what is uncertain about the input. After a doubt, the value proves nothing. */
        Result within(BalanceReport.Origin origin) {
            Measured range = found;
            for (Caveat doubt : origin.doubts()) {
                range = range.within(Measured.UNBOUNDED, doubt.text());
            }
            for (Caveat caveat : origin.caveats()) {
                range = range.orWorse(limit.threshold.metric().kind(), caveat.text());
            }
            return new Result(subject, range, limit);
        }

        /** Returns a line for people, with as many decimals as it takes to show the limit, and to tell the value from it. */
        public String text() {
            Threshold threshold = limit.threshold;
            double value = found.value().doubleValue();
            double bound = threshold.limit().doubleValue();
            int decimals = Math.clamp(threshold.limit().stripTrailingZeros().scale(), limit.isFraction() ? 1 : 2, 6);
            while (decimals < 6 && value != bound && decimals(value, decimals).equals(decimals(bound, decimals))) {
                decimals++;
            }
            String sign = threshold.comparison().sign();
            String unit = threshold.metric().kind().unit().suffix();
            return subject + " is " + decimals(value, decimals) + unit + ", limit "
                    + (sign.equals("<=") ? "" : sign + " ") + decimals(bound, decimals) + unit;
        }
    }

    /**
     * Parses a threshold such as {@code requests<1.25} or {@code moved=10%}. A number alone limits the main load.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    public static LoadLimit parse(String text) {
        String written = text.replace(" ", "");
        boolean isUnnamed = written.matches("\\d.*");
        ThresholdOption option = ThresholdOption.parse(isUnnamed ? REQUESTS + "=" + written : written);
        String name = shortName(option.name());
        return measure(name)
                .filter(_ -> option.scope() == null)
                .map(kind -> new LoadLimit(isUnnamed ? UNNAMED : name, option.threshold(kind)))
                .filter(parsed -> parsed.threshold.isUpperLimit() != name.equals(HIT_RATE))
                .filter(parsed -> parsed.isFraction() || parsed.limit() >= 1)
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "'" + text + "' is not a threshold. Use a max/mean of at least 1, such as 1.25,"
                                        + " keys=1.1, bytes=1.5 or replicas=1.2, or a percentage, such as moved=10% or hit-rate=70%"));
    }

    /** Returns the catalogue's entry for a result. Bytes and replicas are weighted keys. */
    private static Optional<MetricKind> measure(String name) {
        return MetricKind.named(List.of("bytes", REPLICAS).contains(name) ? KEYS : name)
                .filter(kind ->
                        kind == MetricKind.HIT_RATE || (kind.isBalance() && kind != MetricKind.OWNERSHIP_BALANCE));
    }

    /** Returns the limit as a max/mean or a fraction. */
    double limit() {
        return plain(threshold.limit());
    }

    private double plain(BigDecimal value) {
        return value.movePointLeft(isFraction() ? 2 : 0).doubleValue();
    }

    /** Shortens the name that a metric has in scenarios, such as {@code balance.keys} or {@code moved-keys}. */
    private static String shortName(String name) {
        return name.replaceFirst("^balance\\.|(?<=^moved)-keys$", "");
    }

    /**
     * Compares the limit with the observed load, or with the current placement and any planned change.
     *
     * @param hitRates the present hit rate, and the hit rate after a planned change, each by the words for its time; empty without caches
     * @throws IllegalArgumentException if the input does not provide the metric
     */
    List<Result> check(
            BalanceAnalysis analysis, @Nullable ObservedLoad observed, Map<String, CacheReplay.Result> hitRates) {
        if (isHitRate() && !hitRates.isEmpty()) {
            return hitRates.entrySet().stream()
                    .map(each -> hitRate(each.getKey(), each.getValue()))
                    .toList();
        } else if (analysis.input.then() != null && !analysis.input.hashesThroughout()) {
            throw new IllegalArgumentException("with --then and a policy that does not hash, limit only the hit rate");
        } else if (observed != null && (metric.equals(REQUESTS) || metric.equals(UNNAMED))) {
            return List.of(result(REQUESTS, Map.of(REQUESTS, observed.load()), " in the log", 0));
        } else if (analysis.input.assumed()) {
            throw new IllegalArgumentException("these nodes are not configured to hash, so a threshold can limit only"
                    + " the requests per logged server, or the hit rate with --cache-size; to check hashing, add --algorithm "
                    + analysis.input.algorithm());
        }
        List<Result> results = new ArrayList<>();
        if (metric.equals(MOVED)) {
            for (WhatIf change : analysis.changes) {
                String by = " moved by '" + change.name() + "'";
                results.add(moved(KEYS + by, change.movement(), analysis));
                if (analysis.current.hasReplicas()) {
                    results.add(moved(REPLICAS + by, change.replicas(), analysis));
                }
            }
        }
        double noise = analysis.isKeyless && !analysis.current.isExact() ? analysis.idealKeys.limitOfLuck() - 1 : 0;
        for (String load : loads(analysis)) {
            results.add(result(load, analysis.loads, "", noise));
            if (analysis.input.then() != null) {
                results.add(result(load, analysis.changes.get(0).loads(), " after the change", noise));
            }
        }
        if (results.isEmpty()) {
            throw uncheckable(metric, "");
        }
        return List.copyOf(results);
    }

    private Result hitRate(String when, CacheReplay.Result replayed) {
        String subject = (replayed.isLowerBound() ? "lower bound of the hit rate" : "hit rate") + when;
        Measured found = Measured.exactly(scaled(replayed.hitRate()))
                .including(
                        scaled(replayed.hitRate() + replayed.cold()),
                        "the log does not fill the caches, so the real hit rate may be higher: use a longer log");
        return new Result(subject, found, this);
    }

    private boolean isFraction() {
        return metric.equals(MOVED) || isHitRate();
    }

    boolean isHitRate() {
        return metric.equals(HIT_RATE);
    }

    /** Returns the names of the loads that this limits. With replicas, a limit on the keys counts every copy too. */
    List<String> loads(BalanceAnalysis analysis) {
        String load = metric.equals(UNNAMED) ? analysis.demand() : metric;
        boolean countsCopies = analysis.current.hasReplicas() && (metric.equals(UNNAMED) || metric.equals(KEYS));
        return isFraction() ? List.of() : countsCopies ? List.of(load, REPLICAS) : List.of(load);
    }

    /** Returns the highest value that meets the limit. */
    double highest() {
        return threshold.holds(threshold.limit()) ? limit() : limit() - 2 * ROUNDING;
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

    private Result result(String name, Map<String, Load> loads, String when, double noise) {
        Load load = loads.get(name);
        if (load == null) {
            throw uncheckable(name, when);
        }
        return result(name + " max/mean" + when, load.maxOverMean(), noise);
    }

    private Result moved(String subject, Movement movement, BalanceAnalysis analysis) {
        double fraction = movement.fractionOfKeys();
        double standardError = analysis.isKeyless ? Math.sqrt(fraction * (1 - fraction) / analysis.keys.size()) : 0;
        return result(subject, fraction, 3 * standardError);
    }

    private Result result(String subject, double value, double noise) {
        return new Result(subject, Measured.exactly(scaled(value)).within(scaled(noise), GENERATED_KEYS), this);
    }

    /** Converts a max/mean or a fraction to the unit of the limit. */
    private BigDecimal scaled(double value) {
        return new BigDecimal(value, DIGITS).movePointRight(isFraction() ? 2 : 0);
    }
}
