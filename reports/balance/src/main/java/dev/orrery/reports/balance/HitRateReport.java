package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.percent;
import static dev.orrery.reports.text.Format.times;

import dev.orrery.reports.balance.CacheReplay.Result;
import dev.orrery.reports.balance.HitRates.Effect;
import dev.orrery.reports.balance.HitRates.Policy;
import dev.orrery.reports.balance.Sheet.Kind;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.text.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The results of {@code balance --cache-size} as sentences, tables and a chart. */
record HitRateReport(HitRates rates) {
    /** The gain in the hit rate that is worth a change of policy. */
    private static final double CLEAR_GAIN = 0.03;

    /** Returns the hit rate, and the cost of the planned change and of the failure. */
    List<String> headlines() {
        Policy other =
                rates.policies.get(rates.hashing.equals(rates.yours) ? 1 : rates.policies.indexOf(rates.hashing));
        List<String> lines = new ArrayList<>(
                List.of("With " + rates.size + " per cache, the hit rate is " + words(rates.yours.result()) + ". With "
                        + other.name() + ", it would be " + words(other.result()) + "."));
        rates.effects.stream()
                .filter(effect -> rates.analysis.input.then() != null
                        || effect.equals(rates.effects.get(rates.effects.size() - 1)))
                .forEach(effect -> lines.add(cost(effect)));
        return lines;
    }

    private String cost(Effect effect) {
        Double first = origin(effect.directly());
        Double later = origin(effect.warm());
        return "After '" + effect.name() + "', "
                + (first == null || later == null
                        ? "the hit rate is " + words(effect.directly()) + " at first, and " + words(effect.warm())
                        : "the origin gets " + times(first) + " its requests at first, and " + times(later))
                + " once the caches are warm.";
    }

    /** Returns the advice to hash, if that clearly raises the hit rate, or else to use a log that can show it. */
    Optional<String> advice() {
        Result now = rates.yours.result();
        Result hashed = rates.hashing.result();
        if (hashed.hitRate() >= now.upperBound() + CLEAR_GAIN) {
            return Optional.of(
                    "Hash the " + (rates.trace.hasOtherEntries() ? "URL" : "key") + ", which raises the hit rate from "
                            + words(now) + " to " + words(hashed) + ". The busiest node then gets "
                            + times(Objects.requireNonNull(rates.hashing.load()).maxOverMean())
                            + " its fair share of requests.");
        }
        return Optional.of(
                        now.isLowerBound() || hashed.isLowerBound()
                                ? "Use a longer log, because this one does not fill the caches."
                                : "Hashing raises the hit rate by less than " + Math.round(100 * CLEAR_GAIN)
                                        + " percentage points, so these caches do not need it.")
                .filter(unused -> !rates.analysis.input.hashesThroughout());
    }

    /** Returns how the caches and their cold start were modelled. */
    List<String> method() {
        List<String> lines = new ArrayList<>();
        lines.add("the first " + Format.count(CacheReplay.warmUp(rates.trace), "request")
                + " warm the caches, and the other "
                + Format.count(rates.yours.result().requests()) + " are measured");
        lines.add("each node has an LRU cache of " + rates.size + (rates.trace.hasOtherEntries() ? " by URL" : "")
                + "; entries never expire, and are not copied when nodes change");
        if (rates.analysis.input.assumed() && !rates.yours.name().equals(HitRates.ROUND_ROBIN)) {
            lines.add(rates.yours.name() + " ignores the key, and is replayed as round robin");
        }
        if (rates.policies.stream().anyMatch(policy -> policy.result().isLowerBound())) {
            lines.add(">= marks a lower bound, because the warm-up did not fill those caches");
        }
        return lines;
    }

    Sheet<Policy> policies() {
        return new Sheet<>("hit-rates", rates.policies)
                .column("policy", "policy", Kind.TEXT, Policy::name)
                .column(
                        "note",
                        "note",
                        Kind.TEXT,
                        policy -> policy.equals(rates.yours) && rates.analysis.input.isConfigured() ? "yours" : "")
                .text("hit rate", policy -> cell(policy.result()))
                .raw("hitRate", policy -> policy.result().hitRate())
                .raw("upperBound", policy -> policy.result().upperBound())
                .raw("misses", policy -> policy.result().misses())
                .column("originLoad", "origin load", Kind.RATIO, policy -> origin(policy.result()))
                .column(
                        "maxOverMean",
                        "requests max/mean",
                        Kind.RATIO,
                        policy -> policy.load() == null ? null : policy.load().maxOverMean());
    }

    Sheet<Effect> effects() {
        return new Sheet<>("hit-rate-changes", rates.effects)
                .column("change", "change", Kind.TEXT, Effect::name)
                .text("hit rate before", effect -> cell(rates.yours.result()))
                .text("directly after", effect -> cell(effect.directly()))
                .text("warm again", effect -> cell(effect.warm()))
                .raw("before", effect -> rates.yours.result().hitRate())
                .raw("directlyAfter", effect -> effect.directly().hitRate())
                .raw("warm", effect -> effect.warm().hitRate())
                .column("originLoadAtFirst", "origin load at first", Kind.RATIO, effect -> origin(effect.directly()))
                .column("originLoadWarm", "when warm", Kind.RATIO, effect -> origin(effect.warm()))
                .column("refillMisses", "misses to refill", Kind.COUNT, Effect::refill);
    }

    /** Returns the misses as a multiple of the present misses; null if either is unknown. */
    private @Nullable Double origin(Result result) {
        Result now = rates.yours.result();
        return now.misses() == 0 || now.isLowerBound() || result.isLowerBound()
                ? null
                : (Double) ((double) result.misses() / now.misses());
    }

    private static String cell(Result result) {
        return (result.isLowerBound() ? ">=" : "") + percent(result.hitRate());
    }

    private static String words(Result result) {
        return (result.isLowerBound() ? "at least " : "") + percent(result.hitRate());
    }

    /** Draws each policy from a sixteenth of the size to 16 times the size. A line is dashed where it is only a lower bound. */
    Plot plot() {
        long own = rates.size.amount();
        double unit = rates.size.isBytes() ? 1e6 : 1;
        long[] sizes = IntStream.rangeClosed(-4, 4)
                .mapToLong(step -> Math.max(1, Math.round(Math.scalb((double) own, step))))
                .distinct()
                .toArray();
        List<Line> lines = new ArrayList<>();
        for (Policy policy : rates.policies) {
            List<Point> points = new ArrayList<>();
            int exact = 0;
            for (long size : sizes) {
                Result result = policy.bySize().apply(size);
                points.add(new Point(size / unit, Math.round(1000 * result.hitRate()) / 10.0));
                exact = result.isLowerBound() ? exact : points.size();
            }
            lines.add(new Line(policy.name(), Stroke.MEASURED, points.subList(0, exact)));
            if (exact < points.size()) {
                lines.add(new Line(
                        "lower bound", Stroke.EXPECTED, points.subList(Math.max(0, exact - 1), points.size())));
            }
        }
        lines.add(new Line(
                "your size: " + rates.size,
                Stroke.LINE,
                List.of(new Point(own / unit, 0), new Point(own / unit, 100))));
        return new LinePlot(
                "hit-rate",
                "Hit rate by the size of each node's cache",
                Axis.logarithmic(rates.size.isBytes() ? "MB per cache" : "keys per cache"),
                Axis.linear("hit rate (%)"),
                lines);
    }
}
