package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.NodeOutput;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs variations of a failed run, and compares their failures with the original one. */
final class RunVariations {
    private final String check;

    private final Seed seed;
    private final Progress progress;
    private final List<String> skipped = new ArrayList<>();
    private int runs;

    /**
     * Creates a counter of variations, none of which has run.
     *
     * @param check the check or threshold that the original run failed
     * @param progress receives the number of runs, and may cancel them
     */
    RunVariations(String check, Seed seed, Progress progress) {

        this.check = check;
        this.seed = seed;
        this.progress = progress;
    }

    Seed seed() {
        return seed;
    }

    /** Returns the result of an analysis; null if one of its runs was cancelled, because that run would look like a pass. */
    <T> @Nullable T within(String name, Supplier<T> analysis) {
        try {
            return analysis.get();
        } catch (CancellationException cancelled) {
            skipped.add(name);
            return null;
        }
    }

    /** Returns the names of the analyses that were cancelled. */
    List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** Returns whether a scenario fails the same check. */
    boolean fails(Scenario scenario, RunOptions options) {
        return fails(run(scenario, options).result());
    }

    boolean fails(RunResult result) {
        return Signature.fails(result, check);
    }

    FinishedRun run(Scenario scenario, RunOptions options) {
        if (!progress.isCancelled()) {
            Progress ofRun = (done, total) -> progress.report(runs, Integer.MAX_VALUE);
            FinishedRun run = NodeOutput.muted(() -> Runs.run(
                    Subject.of(scenario, ""),
                    scenario.seed().orElse(seed),
                    options.progress(ofRun.cancelledWhen(progress::isCancelled))));
            if (!run.result().outcome().interrupted()) {
                runs++;
                return run;
            }
        }
        throw new CancellationException();
    }

    /** Returns the number of runs. */
    int runs() {
        return runs;
    }
}
