package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.random.Seed;
import java.util.List;

/**
 * The result of shrinking: the minimal case.
 *
 * @param signature the failure, which is the same before and after
 * @param seed the seed of the minimal case; it differs from the original one if a smaller case was found with another
 *     seed
 * @param subject the smallest scenario that was found
 * @param run the run of the minimal case, with its trace in memory
 * @param before the size of the original run
 * @param after the size of the minimal case
 * @param steps the reductions, in order
 * @param runs the number of runs that shrinking took
 * @param atFixedPoint whether no reduction makes the case smaller; false if the budget was spent before this was known
 * @param original the scenario that was shrunk
 * @param originalSeed the seed with which it failed
 * @param otherMisses the other thresholds that the original run missed, which shrinking does not preserve
 * @param rate how often other seeds of the original scenario fail
 */
public record ShrinkResult(
        Signature signature,
        Seed seed,
        Subject subject,
        FinishedRun run,
        RunSize before,
        RunSize after,
        List<Step> steps,
        int runs,
        boolean atFixedPoint,
        Subject original,
        Seed originalSeed,
        List<RunResult.Threshold> otherMisses,
        FailureRate rate) {

    /** Keeps copies of the lists. */
    public ShrinkResult {
        steps = List.copyOf(steps);
        otherMisses = List.copyOf(otherMisses);
    }

    /**
     * A successful reduction.
     *
     * @param dimension the name of the reduced dimension
     * @param runs the number of runs until then
     */
    public record Step(String dimension, int runs) {}
}
