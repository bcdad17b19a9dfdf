package dev.orrery.scenarios.sweep;

import dev.orrery.scenarios.seeds.Ending;

/**
 * The state of a sweep, or of one part of it: the results of a prefix of its seeds, without gaps.
 *
 * @param plan the plan of the sweep
 * @param done the number of seeds that were run
 * @param tally the results of the runs
 * @param ending the reason why no more seeds were run
 */
public record Part(SweepPlan plan, long done, Tally tally, Ending ending) {

    /** Creates the state before the first run. */
    public static Part begin(SweepPlan plan) {
        return new Part(plan, 0, new Tally(plan.goals()), Ending.INTERRUPTED);
    }

    /** Returns whether all seeds were run. */
    public boolean isComplete() {
        return done == plan.range().count();
    }
}
