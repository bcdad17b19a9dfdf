package dev.orrery.scenarios.compare;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.compare.ComparedMeasure.Kind;
import dev.orrery.scenarios.result.Breach;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A threshold over all seeds of a variant.
 *
 * @param missed the number of seeds that missed it
 * @param unknown the number of seeds that did not decide it
 * @param worst the worst seed; null if no seed has a value, or if the threshold is no objective
 */
public record LimitResult(
        Threshold limit,
        long missed,
        long unknown,
        @Nullable Worst worst) {
    /** The worst value, and the first seed that has it. */
    record Worst(Measured value, Seed seed) {}

    static LimitResult of(Threshold limit, List<RunFigures> runs, List<Seed> seeds) {
        ComparedMeasure miss =
                RunFigures.failure(Kind.THRESHOLD, Breach.title(limit.metric().label(), limit.bound()));
        // As in a sweep, a hunt judges its limits only in the seeds that run the scenario as written.
        List<Integer> judged = IntStream.range(0, runs.size())
                .filter(i ->
                        runs.get(i).verdicts().containsKey(miss) || !runs.get(i).isComplete())
                .boxed()
                .toList();
        List<Verdict> verdicts = judged.stream()
                .map(i -> runs.get(i).verdicts().getOrDefault(miss, Verdict.INCONCLUSIVE))
                .toList();
        List<Worst> all = judged.stream()
                .filter(_ -> Limits.isObjective(limit))
                .flatMap(i ->
                        runs.get(i).named(Limits.nameOf(limit)).map(value -> new Worst(value, seeds.get(i))).stream())
                .toList();
        // The range of another seed may come closer to the limit, although its value is better.
        Optional<Worst> worst = all.stream()
                .min(Comparator.comparingDouble(
                        each -> Limits.direction(limit) * each.value().value().doubleValue()))
                .map(first -> new Worst(
                        all.stream()
                                .map(Worst::value)
                                .reduce(
                                        first.value(),
                                        (range, other) ->
                                                range.orAsBadAs(limit.metric().kind(), other)),
                        first.seed()));
        return new LimitResult(
                limit,
                Collections.frequency(verdicts, Verdict.FAIL),
                judged.isEmpty() ? runs.size() : Collections.frequency(verdicts, Verdict.INCONCLUSIVE),
                worst.orElse(null));
    }

    /** Returns the metric and its limit, such as {@code p99 < 200ms}. */
    public String title() {
        return title(limit);
    }

    static String title(Threshold limit) {
        return limit.metric().label().replaceFirst("^op-latency\\.", "") + " " + limit.bound();
    }

    /** Returns whether all seeds met the limit. */
    Verdict verdict() {
        return (missed > 0 ? Verdict.FAIL : Verdict.PASS).inDoubtIf(unknown > 0);
    }

    /**
     * Returns the percentage of the allowance that the worst seed left unused, which is negative for a miss. For {@code answered >= 99%},
     * the allowance is the other 1%. The result is empty if it is unknown, or if the limit allows nothing.
     */
    OptionalDouble margin() {
        if (worst == null || verdict() == Verdict.INCONCLUSIVE) {
            return OptionalDouble.empty();
        }
        double bound = limit.limit().doubleValue();
        // A value that meets its limit is only as safe as the end of its range.
        BigDecimal value = missed == 0
                ? worst.value().worstCase(limit.metric().kind())
                : worst.value().value();
        double distance = limit.convert(value).doubleValue() - bound;
        boolean isOfSuccesses = !limit.isUpperLimit() && limit.metric().kind().unit() == MetricKind.Unit.PERCENT;
        double allowance = isOfSuccesses ? 100 - bound : bound;
        return allowance <= 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(100 * (limit.isUpperLimit() ? -distance : distance) / allowance);
    }

    /** Returns the margin with its sign, such as {@code +50%}. It is rounded down, and a miss always has a minus sign. */
    String marginText() {
        return (missed > 0 ? "-" : "+") + Format.count(Math.abs((long) Math.floor(margin().orElseThrow()))) + "%";
    }

    /** Returns the worst value, its margin and its seed, such as {@code 4.5s +50% (0x3)}. */
    public String text() {
        String misses = missed > 0 ? "missed in " + Format.count(missed) : "met";
        if (verdict() == Verdict.INCONCLUSIVE) {
            return "unknown in " + Format.count(unknown);
        } else if (worst == null) {
            return misses;
        }
        MetricKind.Unit unit = limit.metric().kind().unit();
        String value = unit.rounded(limit.convert(worst.value().value()), limit.limit());
        return worst.value().marked(unit == MetricKind.Unit.NANOSECONDS ? Durations.brief(value, limit.bound()) : value)
                + " " + (margin().isPresent() ? marginText() : misses)
                + " (" + worst.seed().brief() + ")";
    }
}
