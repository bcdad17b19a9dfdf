package dev.orrery.scenarios.run;

import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;

/** The numbers that probabilistic concurrency testing (PCT) needs, each measured in a preliminary run. */
public final class PctEstimates {
    private PctEstimates() {}

    /** Counts the events of a run. */
    public static long events(Subject subject, Seed seed, Progress progress) {
        return Runs.run(subject, seed, RunOptions.LEAN.progress(progress))
                .result()
                .extent()
                .events();
    }

    /** Counts the causal chains of a run whose scheduler is PCT. */
    public static long chains(Subject subject, Seed seed, Progress progress) {
        return Runs.run(subject, seed, RunOptions.LEAN.progress(progress))
                .result()
                .scheduler()
                .chains();
    }
}
