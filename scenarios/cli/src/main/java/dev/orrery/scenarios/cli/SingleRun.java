package dev.orrery.scenarios.cli;

import dev.orrery.reports.Report;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.replay.NotDeterministicException;
import dev.orrery.scenarios.replay.TracedRun;
import dev.orrery.scenarios.run.Breakpoint;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.sim.random.Seed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The way in which {@code orrery run} runs a scenario and writes the folder of the run.
 *
 * @param base the folder of all runs
 * @param trace whether all events are written to the folder, even if no check fails
 * @param keepGoing whether the run continues after the first violation
 * @param paranoid whether the scenario runs twice, with all events compared
 * @param blind whether checks use only the clients' observations
 * @param charts whether the charts are also written as files
 * @param breakAt the step before which a debugger can stop; null for none
 */
record SingleRun(
        CommandOutput output,
        Path base,
        boolean trace,
        boolean keepGoing,
        boolean paranoid,
        boolean blind,
        boolean charts,
        @Nullable Long breakAt) {

    /** Returns the options without which the result may be different. */
    List<String> options() {
        List<String> options = new ArrayList<>();
        if (keepGoing) {
            options.add("--keep-going");
        }
        if (blind) {
            options.add("--blind");
        }
        return options;
    }

    RunFolder begin(ScenarioArgument argument, Seed seed) throws FolderException {
        return RunFolder.begin(base, argument.folder(), seed, argument.subject().text());
    }

    /**
     * Runs a scenario, and completes the folder.
     *
     * @throws NotDeterministicException if the scenario ran twice, with different events
     */
    FinishedRun run(Subject subject, Seed seed, RunFolder folder, Reproduction reproduction, Interruption interruption)
            throws FolderException, NotDeterministicException {
        ProgressDisplay display = output.progress();
        RunOptions options = RunOptions.DEFAULT
                .keepGoing(keepGoing)
                .paranoid(paranoid)
                .blind(blind)
                .progress(interruption.cancelling(display.ofRun()));
        if (breakAt != null) {
            options = options.observer(new Breakpoint(breakAt, output::report));
        }
        TracedRun traced = new TracedRun(subject, seed, options, folder);
        FinishedRun run;
        try {
            run = paranoid ? traced.twice() : trace || breakAt != null ? traced.always() : traced.ifItFails();
        } finally {
            display.end();
        }
        SavedRun saved = SavedRun.save(folder, subject, run, reproduction.anywhere(), reproduction.arguments());
        Report.writePage(folder, saved);
        if (charts) {
            Report.writeCharts(folder, saved);
        }
        folder.finish(run.result().outcome().interrupted());
        return run;
    }
}
