package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.decimals;

import dev.orrery.reports.balance.BalanceAnalysis.WhatIf;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An upper limit for a result of a load-balance report.
 *
 * @param metric {@code requests}, {@code keys}, {@code bytes} or {@code replicas} for that max/mean, or {@code moved}
 * @param limit a max/mean, or the fraction of keys that may move
 */
public record Threshold(String metric, double limit) {
    static final String REQUESTS = "requests";

    private static final String MOVED = "moved";
    private static final Pattern FORM =
            Pattern.compile("(?:(requests|keys|bytes|replicas|moved)(?:=|<=))?(\\d+(?:\\.\\d+)?)([x%]?)");

    /**
     * The outcome of comparing one result with its limit.
     *
     * @param subject the result in words, such as {@code requests max/mean}
     * @param text a line for people, with the value and the limit
     */
    public record Verdict(String subject, double value, double limit, String text) {
        /** Returns whether the value is within the limit, allowing for floating-point rounding. */
        public boolean passed() {
            return value <= limit + 1e-12;
        }
    }

    /**
     * Parses a threshold such as {@code 1.25}, {@code keys=1.1} or {@code moved=10%}.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    public static Threshold parse(String text) {
        Matcher form = FORM.matcher(text.replace(" ", ""));
        if (form.matches()) {
            String metric = form.group(1) == null ? REQUESTS : form.group(1);
            double number = Double.parseDouble(form.group(2));
            boolean isPercent = form.group(3).equals("%");
            if (metric.equals(MOVED) ? isPercent : !isPercent && number >= 1) {
                return new Threshold(metric, isPercent ? number / 100 : number);
            }
        }
        throw new IllegalArgumentException(
                "'" + text + "' is not a threshold. Use a max/mean of at least 1, such as 1.25 (for requests),"
                        + " keys=1.1, bytes=1.5 or replicas=1.2, or a percentage of keys, such as moved=10%");
    }

    /**
     * Compares the limit with the current placement, and with a planned change if there is one.
     *
     * @throws IllegalArgumentException if the input does not provide the metric
     */
    List<Verdict> check(BalanceAnalysis analysis) {
        List<Verdict> verdicts = new ArrayList<>();
        if (metric.equals(MOVED)) {
            for (WhatIf change : analysis.changes) {
                verdicts.add(verdict(
                        "keys moved by '" + change.name() + "'",
                        change.movement().fractionOfKeys(),
                        100,
                        "%"));
            }
        } else {
            verdicts.add(verdict(analysis.loads, ""));
            if (analysis.input.then() != null) {
                verdicts.add(verdict(analysis.changes.get(0).loads(), " after the change"));
            }
        }
        if (verdicts.isEmpty()) {
            throw uncheckable("");
        }
        return verdicts;
    }

    private IllegalArgumentException uncheckable(String when) {
        return new IllegalArgumentException("the threshold on " + metric + " cannot be checked" + when + ": "
                + switch (metric) {
                    case MOVED -> "no change was tried; specify one with --then";
                    case "bytes" -> "the key file has no sizes; specify their column with --bytes-field";
                    default -> "each key has one node; add --replicas, with an algorithm that supports it";
                });
    }

    private Verdict verdict(Map<String, Load> loads, String when) {
        Load load = loads.get(metric);
        if (load == null) {
            throw uncheckable(when);
        }
        return verdict(metric + " max/mean" + when, load.maxOverMean(), 1, "x");
    }

    /** Prints as many decimals as it takes to show the limit, and to tell the value from it. */
    private Verdict verdict(String subject, double value, int scale, String unit) {
        int decimals = scale == 1 ? 2 : 1;
        while (decimals < 6
                && (Math.abs(Double.parseDouble(decimals(limit * scale, decimals)) - limit * scale) > 1e-9
                        || (value != limit
                                && decimals(value * scale, decimals).equals(decimals(limit * scale, decimals))))) {
            decimals++;
        }
        return new Verdict(
                subject,
                value,
                limit,
                subject + " is " + decimals(value * scale, decimals) + unit + ", limit "
                        + decimals(limit * scale, decimals) + unit);
    }
}
