package dev.orrery.scenarios.sweep;

import dev.orrery.scenarios.coverage.CoverageLog;
import dev.orrery.scenarios.hunt.HuntScope;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.seeds.FullHeapException;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SetupException;

/** Runs single seeds of a sweep. */
public final class SeedRun {

    private SeedRun() {}

    /**
     * Runs a seed and adds its result to a tally. An exception counts as a result too.
     *
     * @param progress may cancel the run when its result is no longer wanted
     * @return false if the run was cancelled; then nothing is added
     */
    public static boolean add(Subject subject, Seed seed, Tally tally, Progress progress) {
        tally.hunt = subject.scenario().hunt() ? HuntScope.of(subject.scenario()) : null;
        SituationLog log = new SituationLog();
        CoverageLog coverage = new CoverageLog();
        RunOptions options =
                RunOptions.LEAN.observer(Observer.all(log, coverage)).progress(progress);
        FinishedRun run;
        try {
            run = Runs.run(subject, seed, options);
        } catch (SetupException sameForEverySeed) {
            throw sameForEverySeed;
        } catch (OutOfMemoryError full) {
            throw new FullHeapException(seed, full);
        } catch (RuntimeException | Error thrown) {
            tally.add(seed, thrown);
            return true;
        }
        if (run.result().outcome().interrupted()) {
            return false;
        }
        tally.add(run, log.situations(run.effectiveFaults()));
        coverage.end(run);
        tally.coverage.add(coverage);
        return true;
    }
}
