package dev.orrery.scenarios.result;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on a threshold, in the same words for runs and logs.
 *
 * @param found the value that decided it; null if there was nothing to measure
 */
public record ThresholdResult(
        RunResult.Threshold threshold, @Nullable Measured found) {
    /**
     * Judges a limit. It has to hold in each zone, so it gets the verdict and the value of the worst zone.
     *
     * @param found the value for all clients together
     */
    public static ThresholdResult of(Threshold limit, Measured found, Map<String, Measured> zones) {
        String worstZone = null;
        Measured worst = found;
        for (Map.Entry<String, Measured> zone : zones.entrySet()) {
            if (isWorse(zone.getValue(), worst, limit)) {
                worstZone = zone.getKey();
                worst = zone.getValue();
            }
        }
        Verdict verdict = worst.against(limit);
        if (verdict == Verdict.PASS) {
            // The range of another zone may come closer to the limit, although its value is better.
            Measured widest = zones.values().stream()
                    .reduce(
                            worst,
                            (range, other) -> range.orAsBadAs(limit.metric().kind(), other));
            worstZone = widest.atLeast() && widest.highest().compareTo(worst.highest()) > 0 ? null : worstZone;
            worst = widest;
        }
        boolean showsRange = verdict == Verdict.PASS && limit.isUpperLimit() && worst.atLeast();
        return new ThresholdResult(
                new RunResult.Threshold(
                        limit.metric().label(),
                        limit.bound(),
                        verdict == Verdict.INCONCLUSIVE ? range(limit, worst) : text(limit, worst.value()),
                        verdict,
                        null,
                        worstZone,
                        showsRange ? text(limit, worst.highest()) : null),
                worst);
    }

    /** Returns the result of a limit on a metric that has no value. */
    public static ThresholdResult unmeasured(Threshold limit, String reason) {
        return withoutValue(limit, reason, null);
    }

    /** Returns the result of a limit that nothing in a run could miss. Another seed of a sweep can make up for it. */
    public static ThresholdResult notExercised(Threshold limit, String reason) {
        return withoutValue(limit, reason, reason);
    }

    private static ThresholdResult withoutValue(Threshold limit, String reason, @Nullable String notExercised) {
        return new ThresholdResult(
                new RunResult.Threshold(
                        limit.metric().label(), limit.bound(), reason, Verdict.INCONCLUSIVE, notExercised, null, null),
                null);
    }

    private static boolean isWorse(Measured one, Measured other, Threshold limit) {
        if (one.against(limit) != other.against(limit)) {
            return one.against(limit).isWorseThan(other.against(limit));
        }
        int direction = limit.metric().kind().judge(one.value().compareTo(other.value()));
        return direction < 0 || (direction == 0 && one.atLeast() && !other.atLeast());
    }

    private static String range(Threshold limit, Measured found) {
        boolean isReversed = limit.convert(found.lowest()).compareTo(limit.convert(found.highest())) > 0;
        String from = brief(limit, isReversed ? found.highest() : found.lowest());
        String to = found.highest().compareTo(Measured.UNBOUNDED) >= 0
                ? " or more"
                : " to " + brief(limit, isReversed ? found.lowest() : found.highest());
        return "it may be " + from + to + ", because " + found.reason();
    }

    private static String brief(Threshold limit, BigDecimal value) {
        boolean isDuration = limit.metric().kind().unit() == MetricKind.Unit.NANOSECONDS;
        return isDuration ? Durations.brief(text(limit, value), limit.bound()) : text(limit, value);
    }

    private static String text(Threshold limit, BigDecimal value) {
        return limit.metric().kind().unit().rounded(limit.convert(value), limit.limit());
    }
}
