package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;

/** Runs variations of a failed run, and compares their failures with the original one. */
final class RunVariations {
    private final Signature wanted;
    private final Seed seed;
    private final Progress progress;
    private int runs;

    /**
     * Creates a counter of variations, none of which has run.
     *
     * @param wanted the signature of the original failure
     * @param progress may cancel a run, which then does not count as a failure
     */
    RunVariations(Signature wanted, Seed seed, Progress progress) {
        this.wanted = wanted;
        this.seed = seed;
        this.progress = progress;
    }

    Seed seed() {
        return seed;
    }

    /** Returns whether a scenario fails with the same signature. */
    boolean fails(Scenario scenario, RunOptions options) {
        FinishedRun run = run(scenario, options);
        return !run.result().outcome().interrupted()
                && Signature.of(run.result()).filter(wanted::equals).isPresent();
    }

    FinishedRun run(Scenario scenario, RunOptions options) {
        runs++;
        return Runs.run(Subject.of(scenario, ScenarioWriter.write(scenario)), seed, options.progress(progress));
    }

    /** Returns the number of runs. */
    int runs() {
        return runs;
    }
}
