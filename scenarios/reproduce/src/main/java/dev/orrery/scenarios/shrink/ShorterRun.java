package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.run.judge.Inputs;
import dev.orrery.sim.fault.Timing;

/**
 * Shortens the run: to the violation if that ends it, or by binary search if the failure is only detected at the end of
 * the run.
 */
final class ShorterRun {
    /** The minimum duration, in nanoseconds: a run cannot have the duration 0. */
    private static final long MIN_DURATION = 1_000_000;

    private ShorterRun() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        // A rate or percentile of a shorter run could miss its limit even in a fixed system.
        boolean needsWholeRun = scenario.thresholds().stream()
                .filter(threshold ->
                        threshold.metric().label().equals(oracle.wanted().check()))
                .anyMatch(threshold ->
                        !threshold.isUpperLimit() || !threshold.metric().kind().isLongest());
        if (needsWholeRun || Inputs.durationForThresholds(scenario) > 0) {
            return scenario;
        }
        long stopped =
                Math.max(MIN_DURATION, oracle.run(scenario).result().extent().virtualNanos());
        Scenario least = scenario;
        long failing = scenario.duration();
        if (RoundDurations.roundUp(stopped) < failing) {
            Scenario shorter = scenario.withDuration(RoundDurations.roundUp(stopped));
            if (startsAllFaults(shorter) && oracle.fails(shorter)) {
                least = shorter;
                failing = shorter.duration();
            }
        }
        return stopped < scenario.duration() ? least : bisect(least, failing, oracle);
    }

    private static Scenario bisect(Scenario scenario, long failing, Oracle oracle) {
        Scenario least = scenario;
        long shortestFailing = failing;
        long longestPassing = 0;
        while (true) {
            long middle = RoundDurations.roundUp(longestPassing + (shortestFailing - longestPassing) / 2);
            if (middle >= shortestFailing || middle <= longestPassing) {
                return least;
            }
            Scenario shorter = scenario.withDuration(middle);
            if (startsAllFaults(shorter) && oracle.fails(shorter)) {
                least = shorter;
                shortestFailing = middle;
            } else {
                longestPassing = middle;
            }
        }
    }

    /** A fault after the duration would start only if a request happens to be in progress. */
    private static boolean startsAllFaults(Scenario scenario) {
        return scenario.faults().faults().stream()
                .noneMatch(fault -> fault.timing() instanceof Timing.At at && at.time() >= scenario.duration());
    }
}
