package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.times;

import dev.orrery.reports.balance.CacheReplay.Result;
import dev.orrery.reports.balance.HitRates.Effect;
import dev.orrery.reports.balance.HitRates.Policy;
import dev.orrery.reports.balance.Sheet.Kind;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.text.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The results of {@code balance --cache-size} as sentences, tables and a chart. */
record HitRateReport(HitRates rates) {
    /** The gain in the hit rate that is worth a change of policy. */
    static final double CLEAR_GAIN = 0.03;

    String headline() {
        Policy other = rates.policies.get(1);
        String size = rates.replay.isBytes ? rates.replay.text : Format.count(rates.replay.size, "key");
        return "With " + size + " per cache, the hit rate is " + rates.now().text() + ". With " + other.name()
                + ", it would be " + other.result().text() + ".";
    }

    /** Returns the advice for a report in which one policy does not hash. */
    String advice() {
        boolean hashes = !rates.analysis.input.assumed();
        Result spread = rates.policies.get(hashes ? 1 : 0).result();
        Result hashed = rates.policies.get(hashes ? 0 : 1).result();
        if (hashed.hitRate() >= spread.hitRate() + spread.cold() + CLEAR_GAIN) {
            return (hashes ? "Keep" : "Use") + " hashing, which raises the hit rate from " + spread.text() + " to "
                    + hashed.text() + ". Its busiest node gets "
                    + times(rates.analysis.usage().requests().maxOverMean()) + " its fair share of requests.";
        }
        return spread.isLowerBound() || hashed.isLowerBound()
                ? "Use a longer log, because this log does not fill the caches."
                : "These caches do not need hashing, because it raises the hit rate by less than three percentage points.";
    }

    List<String> assumptions() {
        return List.of(
                "caches are LRU, and their entries never expire or migrate; a policy without hashing acts as round robin"
                        + (rates.replay.isBytes
                                ? "; as in nginx, an entry has its headers too, and takes whole blocks of 4 KiB"
                                : ""),
                "the first " + Format.count(rates.replay.requests / 2, "request")
                        + " only warm the caches; where they do not fill them, a hit rate is a lower bound (>=)",
                rates.replay.hasTimes
                        ? "concurrent requests for a missing key all miss"
                        : "requests for one key do not overlap, because the file has no times in milliseconds");
    }

    /** Returns the table of policies, and the table of changes. */
    List<Sheet<?>> sheets() {
        Sheet<Policy> policies =
                new Sheet<>("hit-rates", rates.policies).column("policy", "policy", Kind.TEXT, Policy::name);
        addColumns(policies, "", "", Policy::result);
        Sheet<Effect> effects = new Sheet<>("hit-rate-changes", rates.effects)
                .column(
                        "change",
                        "change (at first: " + Format.count(rates.firstRequests(), "request") + ")",
                        Kind.TEXT,
                        Effect::name);
        addColumns(effects, "AtFirst", " at first", Effect::atFirst);
        addColumns(effects, "Warm", " when warm", Effect::warm);
        return List.of(policies, effects);
    }

    private <T> void addColumns(Sheet<T> sheet, String field, String heading, Function<T, Result> result) {
        sheet.text("hit rate" + heading, result.andThen(Result::text))
                .raw("hitRate" + field, result.andThen(Result::hitRate))
                .raw("coldMisses" + field, result.andThen(Result::cold))
                .column("originLoad" + field, "origin load" + heading, Kind.RATIO, result.andThen(this::origin));
    }

    /** Returns the misses as a multiple of the present misses; null if either is unknown. */
    private @Nullable Double origin(Result result) {
        Result now = rates.now();
        boolean isKnown = now.hitRate() < 1 && !now.isTooCold() && !result.isTooCold();
        return isKnown ? (Double) ((1 - result.hitRate()) / (1 - now.hitRate())) : null;
    }

    LinePlot plot() {

        double unit = rates.replay.isBytes ? 1e6 : 1;

        List<Line> lines = new ArrayList<>();
        for (Policy policy : rates.policies) {
            lines.add(Line.of(
                    policy.name(),
                    // The reference often lies on the line of hashing.
                    lines.size() == 2 ? Stroke.EXPECTED : Stroke.MEASURED,
                    rates.sizes,
                    size -> size / unit,
                    size -> 100 * policy.bySize().get(rates.sizes.indexOf(size)).hitRate()));
        }
        lines.add(Line.of("your size", Stroke.LINE, List.of(0, 100), y -> rates.replay.size / unit, y -> y));
        return new LinePlot(
                "hit-rate",
                "Hit rate by cache size (lower bounds where the log cannot fill the caches)",
                Axis.logarithmic(rates.replay.isBytes ? "MB per node" : "keys per node"),
                Axis.linear("hit rate (%)"),
                lines);
    }
}
