package dev.orrery.reports.balance;

import dev.orrery.reports.balance.Prediction.Overload;
import dev.orrery.reports.balance.Prediction.Run;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The rules that decide which simulated results are stated, which are only bounds, and which are withheld.
 *
 * @param broken the finding for each assumption that does not hold
 */
record KnownResults(PolicyComparison comparison, LogFit fit, Map<Assumption, String> broken) {
    boolean hasModel() {
        return fit.warnings.isEmpty() && broken.keySet().stream().noneMatch(Assumption::decidesCapacity);
    }

    boolean isReliable() {
        return hasModel()
                && (comparison.settings.serviceTime() != null
                        || !comparison.entries.stream().allMatch(comparison.pool::hasAssumedWork));
    }

    boolean hasHeadroom() {
        return isReliable() && comparison.rejected() == 0;
    }

    /** Returns whether a result rests on a broken assumption. The user's baseline only replays the log. */
    boolean isWithheld(Prediction result) {
        return !result.equals(comparison.baseline()) && (!hasModel() || broken.containsKey(Assumption.OPEN_ARRIVALS));
    }

    boolean movesKeys(Prediction result) {
        return broken.containsKey(Assumption.KEYS_CAN_MOVE)
                && !(result.policy().equals(comparison.own().name())
                        && List.of(PolicyComparison.BASELINE, PolicyComparison.SLOW)
                                .contains(result.condition()));
    }

    /** Returns whether a result has more hits than the log, whose hits and misses cannot be told apart, so that the gain in latency is understated. */
    boolean isUpperBound(Prediction result) {
        return comparison.caches != null
                && !comparison.caches.knowsServers()
                && result.hits().hitRate()
                        > comparison
                                        .of(
                                                PolicyComparison.BASELINE,
                                                comparison.logged().name())
                                        .hits()
                                        .hitRate()
                                + HitRateReport.CLEAR_GAIN;
    }

    String text(Prediction result, ToLongFunction<Run> latency) {
        if (isUpperBound(result) && result.overload() == Overload.NO) {
            return "<=" + Durations.brief(result.range(latency).getMax());
        }
        return movesKeys(result) && result.overload() != Overload.YES
                ? ">=" + Durations.brief(result.range(latency).getMin())
                : result.text(latency);
    }

    /** Returns the results for the tiles and the chart. */
    List<Prediction> claims() {
        return comparison.results.stream()
                .filter(result -> !isWithheld(result)
                        && !movesKeys(result)
                        && !result.condition().equals(PolicyComparison.FAILING))
                .toList();
    }

    /** Returns the user's policy under each condition, a planned change, and the other policies, as far as they are not withheld. */
    List<Prediction> whatIfs() {
        Stream<Prediction> changes = comparison.results.stream()
                .filter(row -> row.policy().equals(comparison.own().name())
                        || row.condition().equals(PolicyComparison.PLANNED));
        return Stream.concat(
                        changes,
                        comparison.under(PolicyComparison.BASELINE).stream().skip(1))
                .filter(row -> !isWithheld(row))
                .toList();
    }
}
